namespace Mainstay.Databases.Local;

/// <summary>The environment of an agent, which its keeper inherits.</summary>
internal static class AgentVariables
{
    public static string? Parameter(string name) => Environment.GetEnvironmentVariable($"OCF_RESKEY_{name}");

    public static LocalDatabase ReadDatabase(DatabaseParameters parameters, DatabaseEngine engine, string? name = null)
    {
        name ??= (Environment.GetEnvironmentVariable("OCF_RESOURCE_INSTANCE") ?? $"{engine}").Split(':')[0];
        return new LocalDatabase(name, parameters.ReadServer(engine), Parameter(DatabaseParameters.Password) ?? "");
    }
}
