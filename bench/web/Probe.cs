namespace Mainstay.Web.Bench;

/// <summary>What runs in the page. A paint is the task after the next frame.</summary>
internal static class Probe
{
    public const string Script = """
        const paint = () => new Promise(done => requestAnimationFrame(() => setTimeout(() => done(performance.now()))));
        const until = test => new Promise(done => new MutationObserver((_, observer) => { if (test()) { observer.disconnect(); done(); } })
            .observe(document, { subtree: true, childList: true, attributes: true, characterData: true }));
        const stateOfFirstGroup = () => document.querySelector('[data-service=g1], [data-place=g1]')?.closest('tr').textContent ?? '';
        window.probe = {
            painted: Promise.all([
                until(() => document.querySelector('[data-cell], [data-place]')).then(paint),
                new Promise(done => new PerformanceObserver(list => done(list.getEntries()[0].startTime)).observe({ type: 'paint', buffered: true })),
            ]).then(times => Math.max(...times)),
            live: until(() => document.querySelector('[data-live]')).then(paint),
            stateOfFirstGroup,
            arm() {
                const before = stateOfFirstGroup();
                this.updated = until(() => stateOfFirstGroup() !== before).then(paint).then(time => performance.timeOrigin + time);
            },
        };
        """;
}
