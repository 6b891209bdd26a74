using System.Reflection;
using Clustermgr.Formatting;
using ClustermgrExporter.Formatting;

namespace ClustermgrExporter.Tests.Formatting;

public sealed class MessageTests
{
    [Fact]
    public void EachMessageHasAChineseTextWithTheSameArguments()
    {
        var table = Language.Chinese.Table;
        var messages = new[] { typeof(Messages), typeof(UiMessages) }
            .SelectMany(catalog => catalog.GetMethods(BindingFlags.Public | BindingFlags.Static))
            .Where(method => method.Name != nameof(Messages.Of))
            .Select(method => (Message)method.Invoke(null, new object?[method.GetParameters().Length])!)
            .ToList();

        Assert.All(messages, message => Assert.True(table.ContainsKey(message.Key), $"Add {message.Key} to zh.txt."));
        Assert.All(messages, message => Assert.Equal(GetArguments(message.English), GetArguments(table[message.Key])));
        Assert.Empty(
            table
                .Keys.Where(key => !key.Contains('.', StringComparison.Ordinal))
                .Except(messages.Select(message => message.Key))
        );
    }

    [Fact]
    public void EachAlertAndEachStateOfAProcessOrSwitchHasAChineseText()
    {
        IEnumerable<Message> messages =
        [
            .. BuiltInRules
                .LoadShipped()
                .All.Where(rule => rule.IsAlert)
                .Select(rule => Message.ForAlert(rule.ShortName, "", "")),
            .. Enum.GetValues<Liveness>().Select(state => Message.ForState(LabelNames.ToLabel(state))),
            .. Enum.GetValues<SwitchState>().Select(state => Message.ForState(LabelNames.ToLabel(state))),
        ];

        Assert.All(messages, message =>
            Assert.True(Language.Chinese.Table.ContainsKey(message.Key), $"Add {message.Key} to zh.txt.")
        );
    }

    [Fact]
    public void NamesAreEscapedAndMarkupIsKeptInEveryLanguage()
    {
        var html = Tag.Plain("p", UiMessages.LastWorked(Messages.Hangs("<{0}>"), Tag.Plain("i", "1")));

        Assert.Equal("<p>&lt;{0}&gt; is hung; the last one worked <i>1</i></p>", html.Render(Language.English));
        Assert.Equal("<p>&lt;{0}&gt; 卡死；上次成功：<i>1</i></p>", html.Render(Language.Chinese));
    }

    private static IEnumerable<string> GetArguments(string format) =>
        Regex.Matches(format, @"\{\d+\}").Select(found => found.Value).Order();

    [Fact]
    public void ADiskIsOnItsHostInChinese() =>
        Assert.Equal(
            "磁盘 5，b1:8889 上的 /data/disk1",
            Language.Chinese.Format(UiMessages.DiskAt("5", "b1:8889", "/data/disk1"))
        );
}
