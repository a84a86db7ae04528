using System.Xml.Linq;
using Mainstay.Api;
using Mainstay.Cib.Secrets;
using Mainstay.Operations.Views;

namespace Mainstay.Cli.Tests.Api;

/// <summary>Secrets inside option strings and URLs.</summary>
public sealed class EmbeddedSecretTests : IDisposable
{
    private readonly ApiConsole _api = new();

    public void Dispose() => _api.Dispose();

    [Theory]
    [InlineData("username=joe,password=s3 c;r,,et,vers=3.0", "username=joe,password=******,vers=3.0")]
    [InlineData("pass=s3c,ret,user=joe", "pass=******,user=joe")]
    [InlineData("name=admin,secret=AQBx+z==,noatime", "name=admin,secret=******,noatime")]
    [InlineData("host=db password='s3 \\' cret' port=5", "host=db password='******' port=5")]
    [InlineData("host=db password = s3cret port=5", "host=db password = ****** port=5")]
    [InlineData("Server=db;Pwd=s3 c,ret;Uid=joe", "Server=db;Pwd=******;Uid=joe")]
    [InlineData("-e DB_PASSWORD=s3cret --token s3cret -v", "-e DB_PASSWORD=****** --token ****** -v")]
    [InlineData("https://joe:s3@cret@host/a?api_key=s3cret&b=1", "https://joe:******@host/a?api_key=******&b=1")]
    [InlineData("redis://:s3cret@host", "redis://:******@host")]
    [InlineData("jdbc:sqlserver://db:1433;password=s3@cret", "jdbc:sqlserver://db:1433;password=******")]
    [InlineData("uri=ldap://dir,bindpw=s3cret,base=dc", "uri=ldap://dir,bindpw=******,base=dc")]
    [InlineData("-v --auth joe:s3cret proxy_auth=s3cret -x", "-v --auth ****** proxy_auth=****** -x")]
    [InlineData("-H 'Authorization: Bearer s3.cret' -v", "-H 'Authorization: Bearer ******' -v")]
    [InlineData("header=\"Authorization: Basic am9lkeys==\"", "header=\"Authorization: Basic ******\"")]
    [InlineData("Authorization: Token token=s3cret", "Authorization: Token ******")]
    [InlineData("-v token=Bearer s3cret -x", "-v token=****** -x")]
    [InlineData("Bearer hunter", "Bearer ******")]
    [InlineData("X-Api-Key: s3cret; Accept: text/html", "X-Api-Key: ******; Accept: text/html")]
    [InlineData("""{"key": "colour", "password": "s3 \"cret"}""", """{"key": "colour", "password": "******"}""")]
    [InlineData("joe/hunter@ORCL", "joe/******@ORCL")]
    [InlineData("sqlplus -s joe/hunter@shop", "sqlplus -s joe/******@shop")]
    [InlineData("db=joe/Hunter2@shop", "db=joe/******@shop")]
    [InlineData("jdbc:oracle:thin:joe/hunter@//db:1521/shop", "jdbc:oracle:thin:joe/******@//db:1521/shop")]
    [InlineData("joe:s3cret@tcp(db:3306)/shop", "joe:******@tcp(db:3306)/shop")]
    [InlineData("auth=md5,ssl_auth=none,auth_url=https://id/v3,xauth=/etc/x/auth,author=joe,pw_file=x", null)]
    [InlineData("tank/vm-100@monday library/nginx@sha256:12ab nfs/files.example.org@EXAMPLE.ORG /run/app@BLUE", null)]
    [InlineData("systemd:app@blue mailto:joe@example.org ocf:heartbeat:oracle", null)]
    [InlineData("rw,vers=3,bypass=true,password=", null)]
    [InlineData("--no-password --port 5 http://host:80/a@b", null)]
    public void A_secret_is_hidden_and_comes_back(string value, string? shown)
    {
        Assert.Equal(shown ?? value, EmbeddedSecrets.Hide(value));
        Assert.Equal(value, EmbeddedSecrets.Restore(shown ?? value, value));
    }

    [Theory]
    [InlineData("bindpw", "s3cret", true)]
    [InlineData("wpa_PSK", "s3cret", true)]
    [InlineData("auth", "joe:s3cret", true)]
    [InlineData("auth", "s3cret", true)]
    [InlineData("auth", "md5", false)]
    [InlineData("auth", "", false)]
    [InlineData("use_auth", "true", false)]
    [InlineData("auth_url", "https://id/v3", false)]
    [InlineData("upward", "x", false)]
    public void A_login_is_a_secret_and_the_name_of_a_method_is_none(string name, string value, bool isSecret) =>
        Assert.Equal(isSecret, SecretMask.IsSecret(name, value));

    [Theory]
    [InlineData("the directory refuses bindpw=other1", "the directory refuses bindpw=******")]
    [InlineData("line 3: bindpw other", "line 3: bindpw ******")]
    [InlineData("401 for Authorization: Bearer other1", "401 for Authorization: Bearer ******")]
    [InlineData("ORA-01017 for ann/other@ORCL.", "ORA-01017 for ann/******@ORCL.")]
    [InlineData("first1, second2 and third3 are wrong", "******, ****** and ****** are wrong")]
    [InlineData("the bearer token has expired; authorization: denied for auth=md5", null)]
    [InlineData("cannot destroy tank/data@monday: dataset is busy", null)]
    public void An_exit_reason_loses_them_and_keeps_its_words(string reason, string? shown)
    {
        var mask = new SecretMask();
        mask.Learn("auth", "joe:first1");
        mask.Learn("header", "Authorization: Bearer second2");
        mask.Learn("connect", "joe/third3@ORCL");

        Assert.Equal(shown ?? reason, mask.ApplyToReason(reason));
    }

    [Fact]
    public void A_report_loses_them_in_the_configuration_and_in_logs()
    {
        var mask = new SecretMask();
        var cib = mask.Apply(XDocument.Parse("""
            <cib><nvpair name="options" value="user=joe,password=first"/><recipient value="https://h/?token=second"/>
            <podman options="-e PASSWORD=third"/></cib>
            """));
        Assert.DoesNotMatch("first|second|third", cib.ToString());
        Assert.Equal("mount -o user=joe,password=******", mask.Apply("mount -o user=joe,password=first"));
    }

    [Theory]
    [InlineData("ipmi-password", "Setting ipmi-password[n1]: (unset) -> s3cret")]
    [InlineData("url", "Setting url[n1]: (unset) -> ftp://joe:s3cret@host")]
    public void An_event_does_not_quote_them(string name, string text)
    {
        var detail = Message.Of("event-attribute-set", $"{text:new}");
        var masked = EventViews.Masked(new EventView(0, "attribute", "info", text, "n1", name) { Detail = detail });
        Assert.Equal($"Setting {name}[n1]: ******", masked.Text);
        Assert.DoesNotContain("s3cret", ContractJson.Write(masked), StringComparison.Ordinal);
    }

    [Fact]
    public void They_are_neither_shown_nor_logged_nor_overwritten_by_their_mask()
    {
        var task = Update("options=username=joe,password=hunter2,vers=2");
        Assert.Contains("password=******,vers=2", task.Summary);
        var text = _api.Get<ConfigurationView>("configuration").Objects.First(found => found.Id == "power").Text;
        Assert.DoesNotContain("hunter2", _api.Output);

        _api.Start(new() { Version = "*", Text = text.Replace("vers=2", "vers=3"), Force = true });
        Assert.Contains("username=joe,password=hunter2,vers=3", _api.Text);
        Update("options=password=******,username=ann", "password=******");
        Assert.Contains("password=hunter2,username=ann", _api.Text);
        Assert.Contains(ApiConsole.Password, _api.Text);

        var refusal = Assert.Throws<ApiException>(() => Update("options=username=ann,secret=******"));
        Assert.Equal("value-invalid", refusal.Problem.Code);
        Assert.DoesNotContain("******", _api.Text);

        _api.Do("resource", "update", "a", "options=password=hunter2,username=ann", "--force");
        _api.Scopes = ApiScopes.Of("viewer");
        _api.Preview(new() { Steps = [ChangeStep.Of("resource unmanage", "a")], Force = true });
        Assert.Contains("password=******,username=ann", _api.Output);
        Assert.DoesNotContain("hunter2", _api.Output);
    }

    [Theory]
    [InlineData("status", "text")]
    [InlineData("status", "json")]
    [InlineData("status xml", null)]
    public void The_status_hides_the_secrets_in_node_attributes_from_a_viewer(string command, string? format)
    {
        _api.Do("node", "attribute", "n1", "ipmi-password=hunter\"2", "backup=ftp://joe:hunter3@host", "master-keydb=4711");
        var step = format is null ? ChangeStep.Of(command) : ChangeStep.Of(command).With("full").With("output-format", format);
        _api.Start(new() { Steps = [step] });
        Assert.Contains("hunter3", _api.Output);

        _api.Scopes = ApiScopes.Of("viewer");
        _api.Start(new() { Steps = [step] });

        Assert.Contains("4711", _api.Output);
        Assert.DoesNotContain("hunter", _api.Output);
    }

    private TaskView Update(params string[] pairs) =>
        _api.Start(
            new() { Version = "*", Steps = [ChangeStep.Of("stonith update", ["power", .. pairs])], Force = true });
}
