namespace Mainstay.Web.Forms;

/// <summary>Puts the errors of a refusal at the fields whose values they name.</summary>
public static class FieldErrors
{
    /// <summary>Replaces the errors in the values.</summary>
    /// <returns>The reports that have found their field, each with the section of that field.</returns>
    public static List<(ApiReport Report, int Section)> Place(
        ChangeForm form, FormValues values, IEnumerable<ApiReport> reports)
    {
        var parameters = values.Parameters.Keys
            .Select(name => new Slot(values, FormValues.Parameter + name, name, form.AgentSection));
        var slots = form.Fields(values).SelectMany(field => SlotsOf(field, values, field.Section))
            .UnionBy(parameters, slot => (slot.Values, slot.Field))
            .ToList();
        foreach (var slot in slots) slot.Values.Errors.Clear();

        var placed = new List<(ApiReport, int)>();
        foreach (var report in reports.Where(report => report is { Severity: "error", Detail: not null }))
        {
            var error = WithoutPlace(report.Detail!);
            var value = error.ValueOf("value") ?? (report.Code == ApiCodes.AlreadyExists ? error.ValueOf("id") : null);
            var suspects = slots.FindAll(slot => slot.Values.Optional(slot.Field) is { } typed && typed == value);
            if (suspects.Count > 1) suspects.RemoveAll(slot => slot.Option != error.ValueOf("option"));
            if (suspects is not [var found] || !found.Values.Errors.TryAdd(found.Field, error)) continue;
            placed.Add((report, found.Section));
        }

        return placed;
    }

    // The place names the element by an id that the form does not show.
    private static Message WithoutPlace(Message error) => error.ValueOf("place") is not { } place ? error : error with
    {
        Text = error.Text.Replace(place + ": ", "", StringComparison.Ordinal),
        Arguments = [.. error.Arguments.Where(argument => argument.Name != "place")],
    };

    private static IEnumerable<Slot> SlotsOf(FormField field, FormValues values, int section)
    {
        if (field.Columns is not { } columns)
        {
            return [new Slot(values, field.Name, field.Name == "value" ? values.Word("name") : field.Name, section)];
        }

        return values.Rows(field.Name).SelectMany(row => columns(row).SelectMany(cell => SlotsOf(cell, row, section)));
    }

    /// <summary>One input, with the name under which the cluster knows its setting.</summary>
    private sealed record Slot(FormValues Values, string Field, string Option, int Section);
}
