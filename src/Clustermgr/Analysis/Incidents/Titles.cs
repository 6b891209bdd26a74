using Clustermgr.Formatting;

namespace Clustermgr.Analysis.Incidents;

/// <summary>Fits titles on a phone's lock screen. Only names and lists are shortened, never the verb or the reason, so
/// a title can still exceed <see cref="Incident.MaxTitle"/>.</summary>
internal static partial class Titles
{
    private const int MaxName = 24;

    /// <summary>Ever shorter forms of a name, or of a list of names.</summary>
    private static readonly Func<string, string>[] Abbreviations =
    [
        names => names,
        DropDomains,
        names => KeepFirst(DropDomains(names)),
        names => CutLongNames(KeepFirst(DropDomains(names))),
    ];

    /// <param name="shorter">Ever shorter forms of the cause.</param>
    public static Message Create(Message impact, Message cause, params ImmutableArray<Message> shorter)
    {
        var titles =
            from abbreviate in Abbreviations
            from form in shorter.Insert(0, cause)
            select $"{Abbreviate(Messages.Headline(impact, form), abbreviate)}";
        return Messages.Headline(impact, cause).WithEnglish(Choose(titles));
    }

    /// <summary>Makes a title of a free sentence, which may lose its later clauses.</summary>
    /// <param name="end">Text that follows the sentence.</param>
    public static string FromSentence(string sentence, string end)
    {
        var whole = sentence.TrimEnd('.');
        var clauses = ClauseEnd().Matches(whole).Where(stop => stop.Index > Incident.MaxTitle / 3).Reverse();
        return Incident.Shorten(
            Choose(
                from text in clauses.Select(stop => whole[..stop.Index]).Prepend(whole)
                from form in (string[])[text, DropDomains(text)]
                select form + end
            )
        );
    }

    private static string Choose(IEnumerable<string> titles) =>
        titles.FirstOrDefault(title => title.Length <= Incident.MaxTitle) ?? titles.MinBy(title => title.Length)!;

    private static Message Abbreviate(Message message, Func<string, string> abbreviate) =>
        message with
        {
            Arguments =
            [
                .. message.Arguments.Select(argument =>
                    argument switch
                    {
                        Message inner => Abbreviate(inner, abbreviate),
                        string names => abbreviate(names),
                        _ => argument,
                    }
                ),
            ],
        };

    private static string DropDomains(string text) => Domain().Replace(text, "…");

    private static string KeepFirst(string names) =>
        names.Split([", ", " and "], StringSplitOptions.None) is [var first, _, ..] all
            ? $"{Messages.AndMore(first, all.Length - 1)}"
            : names;

    /// <summary>Keeps both ends of a name, because names of hosts often differ only at the end.</summary>
    private static string CutLongNames(string text) =>
        string.Join(' ', text.Split(' ').Select(name => name.Length > MaxName ? $"{name[..11]}…{name[^12..]}" : name));

    /// <summary>The part of a DNS name between its first label and its port.</summary>
    [GeneratedRegex(@"(?<=[\w-])(\.[\w-]+)*\.[A-Za-z][\w-]*(?=:\d)")]
    private static partial Regex Domain();

    /// <summary>Requires a space after the punctuation, so that the colon in a URL does not match.</summary>
    [GeneratedRegex("[,:;] ")]
    private static partial Regex ClauseEnd();
}
