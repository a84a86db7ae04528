using System.Xml.Linq;

namespace Mainstay.Cib.Tests;

public sealed class AclPermissionTests
{
    [Theory]
    [InlineData("object-type='primitive' attribute='x'", "//primitive[@x]")]
    [InlineData("reference='z'", "//*[@id='z']")]
    public void A_permission_without_a_path_gets_one(string attributes, string path) =>
        Assert.Equal(path, new CibAclPermission(XElement.Parse($"<acl_permission {attributes}/>")).XPath);
}
