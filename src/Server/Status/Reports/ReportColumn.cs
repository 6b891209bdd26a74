using System.Text.Json.Serialization;
using Clustermgr.Formatting;

namespace ClustermgrExporter.Status.Reports;

/// <param name="Title">The heading; "" in a table without headings.</param>
/// <param name="DropOrder">A narrow terminal omits the columns with the highest value first; 0 for never.</param>
/// <param name="IsVolatile">True if values change constantly in a healthy cluster, so changes are not marked.</param>
internal sealed record ReportColumn(
    string Title,
    [property: JsonIgnore] bool IsNumeric = false,
    int DropOrder = 0,
    bool IsVolatile = false,
    [property: JsonIgnore] bool IsForPageOnly = false
)
{
    public static ReportColumn From(Message title, bool isNumeric = false) =>
        new($"{title}", isNumeric) { Label = title };

    [JsonIgnore]
    public Message Label
    {
        get => field ?? Message.Verbatim(Title);
        private init;
    }
}
