using Mainstay.Agents.Systemd;

namespace Mainstay.Agents.Tests;

/// <summary>When a unit has a guard. The lab's script protected-units.txt shows what systemd makes of it.</summary>
public sealed class UnitGuardTests : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("mainstay-guards-").FullName;
    private readonly HashSet<string> _active = [];
    private readonly UnitGuards _guards;
    private Action? _duringQuestion;
    private int _reloads;

    public UnitGuardTests()
    {
        _guards = Create();
        _guards.Want([new GuardedService(["address", "socket", "web"], ["web.socket", "web"])]);
    }

    private string Mark => Path.Combine(_folder, "marks", "web.service");

    private string DropIn => Path.Combine(_folder, "web.service.d", UnitGuards.DropInName);

    public void Dispose()
    {
        _guards.Dispose();
        Directory.Delete(_folder, recursive: true);
    }

    [Fact]
    public async Task A_standby_gets_its_guards_with_one_reload()
    {
        Assert.True(await IsGuardedAsync());
        Assert.True(await IsGuardedAsync());

        Assert.Contains($"ConditionPathExists=!{Mark}", File.ReadLines(DropIn));
        Assert.Equal(1, _reloads);
    }

    [Theory]
    [InlineData("address", false)]
    [InlineData("web", false)]
    [InlineData("other", true)]
    public async Task No_guard_stands_while_the_cluster_starts_anything(string resource, bool returns)
    {
        Assert.True(await IsGuardedAsync());

        _guards.Begin(1, Order(resource, "start"));

        Assert.False(File.Exists(Mark));
        Assert.False(await IsGuardedAsync());
        _guards.End(1);
        Assert.Equal(returns, await IsGuardedAsync());
        Assert.Equal(returns, File.Exists(DropIn));
        _guards.Begin(2, Order(resource, "stop"));
        Assert.True(await IsGuardedAsync());
    }

    [Fact]
    public async Task A_start_during_a_renewal_wins()
    {
        _duringQuestion = () =>
        {
            _guards.Begin(1, Order("address", "start"));
            _guards.End(1);
        };

        Assert.False(await IsGuardedAsync());
    }

    [Fact]
    public async Task A_service_that_runs_here_has_no_guard_even_while_it_pauses()
    {
        _active.Add("web.socket");
        Assert.False(await IsGuardedAsync());

        _guards.Begin(1, Order("web", "monitor") with { IntervalMs = 10_000 });
        _active.Clear();
        Assert.False(await IsGuardedAsync());
    }

    [Fact]
    public async Task A_service_that_is_no_longer_managed_loses_its_guard_at_once()
    {
        Assert.True(await IsGuardedAsync());

        _guards.Want([]);

        Assert.False(File.Exists(Mark));
        Assert.False(await IsGuardedAsync());
        Assert.False(File.Exists(DropIn));
    }

    [Fact]
    public async Task A_new_manager_lifts_the_guards_of_the_last_one()
    {
        Assert.True(await IsGuardedAsync());

        using var next = Create();

        Assert.False(File.Exists(Mark));
    }

    [Fact]
    public async Task A_guard_ends_with_its_manager_although_nobody_cleans_up()
    {
        Assert.True(await IsGuardedAsync());

        // This only closes a descriptor, as the kernel does for a killed process.
        _guards.Dispose();

        Assert.False(File.Exists(Mark));
        using var next = Create();
        next.Want([new GuardedService(["web"], ["web"])]);
        await next.RenewAsync(CancellationToken.None);
        Assert.True(File.Exists(Mark));
    }

    [Fact]
    public async Task A_drop_in_that_cannot_be_written_only_costs_the_guard()
    {
        Directory.CreateDirectory(DropIn);

        Assert.False(await IsGuardedAsync());
    }

    private static ResourceAction Order(string resource, string name) =>
        new() { CallId = 1, ResourceId = resource, Agent = new AgentId(AgentStandard.Systemd, "", resource), Name = name };

    private UnitGuards Create() => new(Path.Combine(_folder, "marks"), _folder, IsDownAsync, () => _reloads++);

    private Task<bool> IsDownAsync(string unit, CancellationToken cancellationToken)
    {
        _duringQuestion?.Invoke();
        return Task.FromResult(!_active.Contains(unit));
    }

    private async Task<bool> IsGuardedAsync()
    {
        await _guards.RenewAsync(CancellationToken.None);
        return File.Exists(Mark);
    }
}
