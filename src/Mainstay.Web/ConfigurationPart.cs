using Mainstay.Web.Forms;

namespace Mainstay.Web;

/// <summary>A component that shows objects of the configuration. Its changes name the version that it shows.</summary>
public abstract class ConfigurationPart : LivePart
{
    protected ConfigurationView? Configuration { get; private set; }

    protected List<ConfiguredObject> Objects(params string[] kinds) =>
        [.. (Configuration?.Objects ?? []).Where(one => kinds.Contains(one.Kind))];

    protected Task EditAsync(ChangeForm form) => Visitor.OfferAsync(form, Configuration?.Version);

    protected Task EditAsync(string title, params ChangeStep[] steps) => EditAsync(ChangeForm.Of(title, steps));

    protected Task DeleteAsync(DefinitionKind kind, string id) =>
        EditAsync(ChangeForm.Of($"{T("Delete")}: {id}", [ObjectEdit.Delete(kind, id)]));

    protected override async Task LoadAsync() => Configuration = await Api.GetAsync<ConfigurationView>("/configuration");
}
