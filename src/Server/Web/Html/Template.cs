using Clustermgr.Formatting;
using ClustermgrExporter.Formatting;
using RazorSlices;

namespace ClustermgrExporter.Web.Html;

/// <summary>The base of the Razor templates in Web/Templates. Line breaks and indentation in a template are dropped, so
/// write a space where two words need one.</summary>
internal abstract partial class Template : RazorSlice
{
    private static readonly ConcurrentDictionary<string, string> Literals = new(ReferenceEqualityComparer.Instance);

    private Language _language = Language.English;
    private StringBuilder? _html;

    public static implicit operator Markup(Template template) => Markup.FromTemplate(template.Render);

    public void Render(StringBuilder html, Language language)
    {
        (_html, _language) = (html, language);

        // No template awaits anything, so the task is complete.
        this.RenderAsync(html).AsTask().GetAwaiter().GetResult();
    }

    protected new void WriteLiteral(string? value) =>
        base.WriteLiteral(Literals.GetOrAdd(value ?? "", static text => Indentation().Replace(text, "")));

    protected void Write(Markup? part) => part?.WriteTo(_html!, _language);

    protected void Write(Message? text) => Write((Markup?)text);

    [GeneratedRegex(@"\r?\n| {2,}")]
    private static partial Regex Indentation();
}
