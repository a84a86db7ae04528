using Microsoft.AspNetCore.Components;
using Microsoft.JSInterop;
using Radzen;

namespace Mainstay.Web;

/// <summary>Radzen's dialogs, without the <c>await</c> of a <c>dynamic</c> value, which a native binary cannot bind.</summary>
public sealed class NativeDialogService(NavigationManager navigation, IJSRuntime browser) : DialogService(navigation, browser)
{
    /// <summary>The browser calls this when the user presses Escape.</summary>
    [JSInvokable("DialogService.TryClose")]
    public override Task<bool> TryCloseFromJs(object? result = null) => TryCloseAsync(result);
}
