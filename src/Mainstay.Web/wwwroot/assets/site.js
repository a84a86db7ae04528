// @ts-check
// What only the browser can do: preferences, the clipboard, downloads, and finding the node again.
'use strict';

/** @param {string} name @param {string | number} value */
function remember(name, value) {
    document.cookie = `mainstay-${name}=${value}; path=/ui; max-age=31536000; secure; samesite=lax`;
}

remember('offset', -new Date().getTimezoneOffset());

// The demo's address has its token behind '#', which is sent to nobody. A person still presses the button: a link must not sign anybody in.
const token = document.getElementById('token');
if (token instanceof HTMLInputElement && location.hash.startsWith('#token=')) {
    token.value = location.hash.slice('#token='.length);
    history.replaceState(null, '', location.pathname);
    token.form?.querySelector('button')?.focus();
}

document.addEventListener('click', async event => {
    const button = event.target instanceof Element ? event.target.closest('button') : null;
    if (!button) return;
    const { language, switchTheme, copy, skip } = button.dataset;
    if (skip !== undefined) document.getElementById('main')?.focus();
    if (language) remember('language', language);
    if (switchTheme !== undefined) {
        const chosen = document.documentElement.dataset.theme;
        remember('theme', (chosen ? chosen === 'dark' : matchMedia('(prefers-color-scheme: dark)').matches) ? 'light' : 'dark');
    }
    if (language || switchTheme !== undefined) location.reload();
    if (copy) {
        await navigator.clipboard.writeText(button.closest('.script')?.querySelector('pre')?.textContent ?? '');
        button.textContent = copy;
    }
});

/** The control on the page that had the focus last. @type {HTMLElement | null} */
let lastControl = null;
document.addEventListener('focusin', event => {
    if (event.target instanceof HTMLElement && !event.target.closest('.rz-dialog')) lastControl = event.target;
});
document.addEventListener('pointerdown', event => {
    if (event.target instanceof Element && !event.target.closest('.rz-dialog-wrapper')) lastControl = null;
});

// When a dialog closes or a button goes, the browser forgets the place of the keyboard.
function restoreFocus() {
    if (!lastControl || document.activeElement !== document.body) return;
    const target = lastControl.isConnected ? lastControl : document.getElementById('main');
    target?.focus({ preventScroll: true });
}

// The focus stays in an open dialog, also when its button goes. The components would set it half a second late, into somebody's typing.
new MutationObserver(() => {
    const dialog = document.querySelector('.rz-dialog');
    if (!dialog) return restoreFocus();
    if (dialog.contains(document.activeElement)) return;
    const controls = [...dialog.querySelectorAll('.rz-dialog-content :is(input, select, textarea, [tabindex])'), dialog.querySelector('button')];
    const first = controls.find(control => control?.checkVisibility() && !control.matches(':disabled'));
    if (first instanceof HTMLElement) first.focus();
}).observe(document.body, { childList: true, subtree: true });

/** Saves a file that the page has streamed to the browser. @param {string} name @param {any} stream */
async function saveFile(name, stream) {
    const link = document.createElement('a');
    link.href = URL.createObjectURL(new Blob([await stream.arrayBuffer()]));
    link.download = name;
    link.click();
    URL.revokeObjectURL(link.href);
}

Reflect.set(window, 'saveFile', saveFile);

/** @type {any} */
const blazor = Reflect.get(window, 'Blazor');
let isReconnecting = false;

/** @param {boolean} isLost */
function showLoss(isLost) {
    document.body.classList.toggle('is-lost', isLost);
    document.querySelectorAll('.shell, .rz-dialog-wrapper').forEach(part => part.toggleAttribute('inert', isLost));
}

// With the same process the page goes on, half-filled forms included. Another process, or another node behind the address, loads it anew.
async function reconnect() {
    if (isReconnecting) return;
    isReconnecting = true;
    showLoss(true);
    for (; ; await new Promise(resume => setTimeout(resume, 1000))) {
        const answer = await fetch('/api/v1/session', { signal: AbortSignal.timeout(3000) }).catch(() => null);
        if (!answer) continue;
        const isSame = answer.ok && await blazor.reconnect().catch(() => null);
        if (isSame === null) continue;
        if (!isSame) return location.reload();
        isReconnecting = false;
        return showLoss(false);
    }
}

blazor?.start({
    ssr: { disableDomPreservation: true },
    circuit: {
        configureSignalR: (/** @type {any} */ builder) => builder.withServerTimeout(8000),
        reconnectionHandler: { onConnectionDown: reconnect, onConnectionUp() { } },
    },
});
