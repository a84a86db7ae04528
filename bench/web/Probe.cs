namespace Mainstay.Web.Bench;

/// <summary>What runs in the page. A paint is the task after the next frame.</summary>
internal static class Probe
{
    public const string Script = """
        const paint = () => new Promise(done => requestAnimationFrame(() => setTimeout(() => done(performance.now()))));
        const until = test => new Promise(done => new MutationObserver((_, observer) => { if (test()) { observer.disconnect(); done(); } })
            .observe(document, { subtree: true, childList: true, attributes: true, characterData: true }));
        let arrived;
        window.WebSocket = class extends WebSocket {
            constructor(...given) { super(...given); this.addEventListener('message', one => { if (one.data.byteLength > 100) arrived = one.timeStamp; }); }
        };
        const content = () => document.querySelector('main').textContent;
        window.probe = {
            painted: Promise.all([
                until(() => document.querySelector('[data-card], [data-place]')).then(paint),
                new Promise(done => new PerformanceObserver(list => done(list.getEntries()[0].startTime)).observe({ type: 'paint', buffered: true })),
            ]).then(times => Math.max(...times)),
            live: until(() => document.querySelector('[data-live]')).then(paint),
            arm() {
                const before = content();
                this.updated = until(() => content() !== before).then(() => Promise.all([arrived, paint()]))
                    .then(([message, time]) => [time - message, performance.timeOrigin + time]);
            },
        };
        """;
}
