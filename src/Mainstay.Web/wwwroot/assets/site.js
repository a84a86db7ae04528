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

// A sign-in always ends at the overview, so the tab remembers the page that a link has asked for.
function returnToWantedPage() {
    if (token) {
        const query = new URLSearchParams(location.search);
        if (!query.has('failed')) sessionStorage.setItem('next', query.get('next') ?? '');
        return false;
    }

    const next = sessionStorage.getItem('next') ?? '';
    sessionStorage.removeItem('next');

    // Only the name of a page is taken, so that a link cannot lead to another site.
    if (location.pathname !== '/ui/' || !/^[a-z]+(\?.*)?$/.test(next)) return false;
    location.replace('/ui/' + next);
    return true;
}

const isLeaving = returnToWantedPage();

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

/** Closes the open menus of actions, and keeps the keyboard at their place. */
function closeMenus() {
    for (const menu of document.querySelectorAll('.menu[open]')) {
        if (menu.contains(document.activeElement)) menu.querySelector('summary')?.focus();
        menu.removeAttribute('open');
    }
}

document.addEventListener('keydown', event => {
    if (event.key === 'Escape') closeMenus();
});

/** On a phone, the pages and the settings are behind one button. @param {boolean} isShown */
function showPages(isShown) {
    document.body.classList.toggle('shows-pages', isShown);
    document.querySelector('[data-menu]')?.setAttribute('aria-expanded', String(isShown));
}

document.addEventListener('submit', () => showPages(false));
document.addEventListener('click', event => {
    if (!(event.target instanceof Element)) return;
    if (!event.target.closest('.menu > summary')) closeMenus();
    if (event.target.closest('[data-menu]')) showPages(!document.body.classList.contains('shows-pages'));
    if (event.target.closest('nav a')) showPages(false);
});

// A drag over the time line selects a period. Only its result travels to the node.
document.addEventListener('pointerdown', down => {
    const lane = down.target instanceof Element ? down.target.closest('.timeline svg') : null;
    const timeline = lane?.closest('.timeline');
    const result = timeline?.querySelector('input');
    if (!lane || !result || !(timeline instanceof HTMLElement) || down.button !== 0) return;
    const box = lane.getBoundingClientRect();
    const within = (/** @type {PointerEvent} */ event) => Math.min(Math.max(event.clientX, box.left), box.right);
    const drag = new AbortController();
    const { signal } = drag;
    signal.addEventListener('abort', () => timeline.style.removeProperty('--drag-width'));
    document.addEventListener('pointercancel', () => drag.abort(), { signal });
    document.addEventListener('pointermove', move => {
        const left = Math.min(down.clientX, within(move)) - timeline.getBoundingClientRect().left;
        timeline.style.setProperty('--drag-left', `${left}px`);
        timeline.style.setProperty('--drag-width', `${Math.abs(within(move) - down.clientX)}px`);
    }, { signal });
    document.addEventListener('pointerup', up => {
        drag.abort();
        if (Math.abs(within(up) - down.clientX) < 8) return;

        // The click that ends a drag must not choose the bar below it.
        const briefly = { capture: true, signal: AbortSignal.timeout(0) };
        window.addEventListener('click', click => click.stopPropagation(), briefly);
        result.value = [down, up].map(end => (within(end) - box.left) / box.width).join(' ');
        result.dispatchEvent(new Event('change', { bubbles: true }));
    }, { signal });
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
    document.querySelector('#lost time')?.replaceChildren(new Date().toTimeString().slice(0, 8));
    for (const link of document.querySelectorAll('[data-other-node]')) {
        if (link instanceof HTMLAnchorElement) link.href = link.origin + location.pathname + location.search;
    }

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

if (!isLeaving) blazor?.start({
    ssr: { disableDomPreservation: true },
    circuit: {
        configureSignalR: (/** @type {any} */ builder) => builder.withServerTimeout(8000),
        reconnectionHandler: { onConnectionDown: reconnect, onConnectionUp() { } },
    },
});
