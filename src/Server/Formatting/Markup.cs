using System.Text.Encodings.Web;
using System.Text.Unicode;
using Clustermgr.Formatting;

namespace ClustermgrExporter.Formatting;

/// <summary>HTML from a template or from <see cref="Tag"/>. Text that is converted to it is escaped. Messages are
/// translated later, when the language of the request is known.</summary>
internal sealed class Markup
{
    private static readonly HtmlEncoder FormatEncoder = HtmlEncoder.Create(UnicodeRanges.All);

    private readonly StringBuilder _html = new();
    private readonly List<(int Position, object Value)> _deferred = [];

    [return: NotNullIfNotNull(nameof(text))]
    public static implicit operator Markup?(string? text) =>
        text is null ? null : FromHtml(HtmlEncoder.Default.Encode(text));

    [return: NotNullIfNotNull(nameof(text))]
    public static implicit operator Markup?(Message? text) => text is null ? null : Defer(text);

    /// <summary>Wraps trusted HTML without escaping it.</summary>
    public static Markup FromHtml(string html)
    {
        var markup = new Markup();
        markup._html.Append(html);
        return markup;
    }

    public static Markup FromTemplate(Action<StringBuilder, Language> render) => Defer(render);

    /// <summary>Escapes a text that depends on the language.</summary>
    public static Markup FromText(Func<Language, string> text) =>
        FromTemplate((html, language) => html.Append(HtmlEncoder.Default.Encode(text(language))));

    public static Markup Join(IEnumerable<Markup?> parts, string separator = "")
    {
        var markup = new Markup();
        foreach (var part in parts.OfType<Markup>())
        {
            if (markup._html.Length + markup._deferred.Count > 0)
            {
                markup._html.Append(HtmlEncoder.Default.Encode(separator));
            }
            markup.Add(part);
        }
        return markup;
    }

    private static Markup Defer(object value)
    {
        var markup = new Markup();
        markup._deferred.Add((0, value));
        return markup;
    }

    private void Add(Markup part)
    {
        _deferred.AddRange(part._deferred.Select(entry => (_html.Length + entry.Position, entry.Value)));
        _html.Append(part._html);
    }

    public string Render(Language language)
    {
        var (html, page, from) = (_html.ToString(), new StringBuilder(), 0);
        foreach (var (position, value) in _deferred)
        {
            page.Append(html, from, position - from);
            if (value is Action<StringBuilder, Language> render)
            {
                render(page, language);
            }
            else
            {
                page.Append(Render(value, language));
            }
            from = position;
        }
        return page.Append(html, from, html.Length - from).ToString();
    }

    public override string ToString() => Render(Language.English);

    private static string Render(object? value, Language language) =>
        value switch
        {
            Markup markup => markup.Render(language),
            Message message => string.Format(
                CultureInfo.InvariantCulture,
                FormatEncoder.Encode(language.GetFormat(message)),
                [.. message.Arguments.Select(argument => (object)Render(argument, language))]
            ),
            _ => HtmlEncoder.Default.Encode(string.Create(CultureInfo.InvariantCulture, $"{value}")),
        };
}
