using System.Diagnostics;
using System.Net;
using System.Net.Sockets;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;

namespace Mainstay.Browser.Tests;

/// <summary>Debian's Glewlwyd on a loopback port. It knows ann, who is in the group ops, and bob, who is in guests.</summary>
internal sealed class Provider : IAsyncDisposable
{
    private const string Installed = "/opt/mainstay-lab/usr";
    private const string Client = "mainstay";
    private const string Password = "their password";

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("provider-");
    private readonly RSA _key = RSA.Create(2048);
    private readonly int _port = FreePort();
    private Process? _process;
    private string _certificate = "";

    public OpenIdProvider Settings => new($"{Address}/api/oidc", Client, "clientsecret", Authority: _certificate);

    private string Address => $"https://127.0.0.1:{_port}";

    public async Task StartAsync(Uri node)
    {
        Assert.SkipUnless(File.Exists($"{Installed}/bin/glewlwyd"), "run eng/install-lab-packages.sh");
        await WriteFilesAsync();
        _process = Start($"{Installed}/bin/glewlwyd", "-c", "conf");
        var log = "";
        while (!log.Contains("Glewlwyd started", StringComparison.Ordinal))
        {
            log += await _process.StandardOutput.ReadLineAsync() ?? throw new InvalidOperationException("Glewlwyd has ended: " + log);
        }

        _ = _process.StandardOutput.ReadToEndAsync();
        await ConfigureAsync(new Uri(node, OpenIdProvider.ReturnPath).AbsoluteUri);
    }

    /// <summary>Does what Glewlwyd's own page for signing in would do; Debian has that page in another package.</summary>
    public async Task SignInAsync(IPage page, string user)
    {
        var login = await page.RunAndWaitForRequestAsync(
            () => page.GetByRole(AriaRole.Link, new() { Name = "Sign in with OpenID Connect" }).ClickAsync(),
            request => request.Url.Contains("login.html", StringComparison.Ordinal) || request.Url.Contains("failed=", StringComparison.Ordinal));
        Assert.StartsWith(Address, login.Url);
        await page.WaitForLoadStateAsync();
        var next = System.Web.HttpUtility.ParseQueryString(new Uri(login.Url).Query)["callback_url"];
        await Expect(await page.APIRequest.PostAsync($"{Address}/api/auth/", new() { DataObject = new { username = user, password = Password } })).ToBeOKAsync();
        await Expect(await page.APIRequest.PutAsync($"{Address}/api/auth/grant/{Client}", new() { DataObject = new { scope = "openid" } })).ToBeOKAsync();
        await page.GotoAsync(next + "&g_continue");
    }

    public async ValueTask DisposeAsync()
    {
        _process?.Kill();
        if (_process is not null) await _process.WaitForExitAsync();
        _process?.Dispose();
        _key.Dispose();
        _folder.Delete(recursive: true);
    }

    private static int FreePort()
    {
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        return ((IPEndPoint)listener.LocalEndpoint).Port;
    }

    private Process Start(string program, params string[] words) => Process.Start(
        new ProcessStartInfo(program, words) { UseShellExecute = false, RedirectStandardOutput = true, WorkingDirectory = _folder.FullName })!;

    private async Task WriteFilesAsync()
    {
        var request = new CertificateRequest("CN=provider", _key, HashAlgorithmName.SHA256, RSASignaturePadding.Pkcs1);
        var names = new SubjectAlternativeNameBuilder();
        names.AddIpAddress(IPAddress.Loopback);
        request.CertificateExtensions.Add(names.Build());
        using var certificate = request.CreateSelfSigned(DateTimeOffset.UtcNow.AddDays(-1), DateTimeOffset.UtcNow.AddDays(1));
        _certificate = certificate.ExportCertificatePem();
        await File.WriteAllTextAsync(Path.Combine(_folder.FullName, "certificate"), _certificate);
        await File.WriteAllTextAsync(Path.Combine(_folder.FullName, "key"), _key.ExportPkcs8PrivateKeyPem());
        await File.WriteAllTextAsync(Path.Combine(_folder.FullName, "conf"), $$"""
            port={{_port}}
            bind_address="127.0.0.1"
            external_url="{{Address}}"
            login_url="login.html"
            api_prefix="api"
            log_mode="console"
            log_level="INFO"
            cookie_secure=1
            session_expiration=3600
            session_key="PROVIDER_SESSION"
            admin_scope="g_admin"
            profile_scope="g_profile"
            hash_algorithm="SHA512"
            user_module_path="{{Installed}}/lib/glewlwyd/user"
            client_module_path="{{Installed}}/lib/glewlwyd/client"
            user_auth_scheme_module_path="{{Installed}}/lib/glewlwyd/scheme"
            plugin_module_path="{{Installed}}/lib/glewlwyd/plugin"
            use_secure_connection=true
            secure_connection_key_file="key"
            secure_connection_pem_file="certificate"
            database={ type="sqlite3"; path="database"; };
            """);
        const string UsersWithGroups = """{"use-glewlwyd-connection":true,"data-format":{"groups":{"multiple":true,"read":true,"write":true}}}""";
        using var database = Start(
            "sqlite3",
            "database",
            "pragma synchronous=off",
            $".read {Installed}/share/dbconfig-common/data/glewlwyd/install/sqlite3",
            $"update g_user_module_instance set gumi_parameters='{UsersWithGroups}'");
        await database.WaitForExitAsync();
    }

    private async Task ConfigureAsync(string returnAddress)
    {
        var trust = new X509ChainPolicy { TrustMode = X509ChainTrustMode.CustomRootTrust, RevocationMode = X509RevocationMode.NoCheck };
        trust.CustomTrustStore.ImportFromPem(_certificate);
        using var handler = new SocketsHttpHandler { UseProxy = false, SslOptions = { CertificateChainPolicy = trust } };
        using var http = new HttpClient(handler) { BaseAddress = new Uri($"{Address}/api/") };
        async Task PostAsync(string path, object body)
        {
            using var content = JsonContent.Create(body);
            await content.LoadIntoBufferAsync();
            using var answer = await http.PostAsync(path, content);
            answer.EnsureSuccessStatusCode();
        }

        static Dictionary<string, object> Claim(string name, string property) =>
            new() { ["name"] = name, ["user-property"] = property, ["type"] = "string", ["mandatory"] = true };

        var parameters = new Dictionary<string, object>
        {
            ["iss"] = Settings.Issuer,
            ["jwt-type"] = "rsa",
            ["jwt-key-size"] = "256",
            ["key"] = _key.ExportPkcs8PrivateKeyPem(),
            ["cert"] = _key.ExportSubjectPublicKeyInfoPem(),
            ["auth-type-code-enabled"] = true,
            ["pkce-allowed"] = true,
            ["pkce-required"] = true,
            ["allowed-scope"] = List("openid"),
            ["claims"] = new[] { Claim("groups", "groups"), Claim("preferred_username", "username") },
        };
        await PostAsync("auth/", new { username = "admin", password = "password" });
        await PostAsync("mod/plugin/", new { module = "oidc", name = "oidc", display_name = "oidc", parameters });
        await PostAsync("user/", new { username = "ann", password = Password, scope = List("openid", "g_profile"), groups = List("staff", "ops") });
        await PostAsync("user/", new { username = "bob", password = Password, scope = List("openid", "g_profile"), groups = List("guests") });
        await PostAsync("client/", new
        {
            client_id = Client,
            confidential = true,
            password = Settings.ClientSecret,
            redirect_uri = List(returnAddress),
            authorization_type = List("code"),
            token_endpoint_auth_method = List("client_secret_basic"),
        });

        static string[] List(params string[] items) => items;
    }
}
