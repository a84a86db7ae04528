namespace Mainstay.Agents.Tests;

public sealed class ReasonMaskTests
{
    private static readonly Dictionary<string, string> s_parameters = new() { ["monitor_password"] = "postgres" };

    [Theory]
    [InlineData("invalid line: 'requirepass hunter'", "invalid line: 'requirepass ******'")]
    [InlineData("cannot parse db_password: S3cr3t!x", "cannot parse db_password: ******")]
    [InlineData("line 3: password: swordfish is too short", "line 3: password: ****** is too short")]
    [InlineData("unknown option near PASSWORD 'swordfish'", "unknown option near PASSWORD '******'")]
    [InlineData("mount -o credentials=/etc/cifs/a,pass=hunter2 failed", "mount -o credentials=****** failed")]
    [InlineData("mysql -ppostgres failed", "mysql -p****** failed")]
    public void A_quoted_setting_loses_its_secret(string reason, string shown) => Assert.Equal(shown, Hide(reason));

    [Theory]
    [InlineData("secret \"db-creds\" not found")]
    [InlineData("/etc/nginx/.htpasswd: Input/output error")]
    [InlineData("keyfile=/etc/ssl/a.key does not exist")]
    [InlineData("password authentication failed (using password: YES)")]
    [InlineData("/usr/lib/postgresql/15/bin/pg_ctl is missing")]
    public void Files_and_ordinary_words_stay_readable(string reason) => Assert.Equal(reason, Hide(reason));

    private static string Hide(string reason) => SecretVeil.Of(s_parameters, s_parameters).HideReason(reason);
}
