using System.Reflection;
using Clustermgr.Formatting;

namespace Clustermgr.Tests.Analysis;

public sealed class TitleTests
{
    private const string Host = "clustermgr-0.clustermgr-service.cubefs.svc.cluster.local:9998";

    /// <summary>Every cause is one of these messages.</summary>
    [Theory]
    [InlineData(Host)]
    [InlineData("a-host-with-a-very-long-name-and-no-domain-0017:9998")]
    [InlineData($"{Host}, {Host}, {Host}")]
    public void ATitleKeepsEveryWordOfItsCauseWhateverTheNames(string names) =>
        Assert.All(
            typeof(Messages)
                .GetMethods(BindingFlags.Public | BindingFlags.Static)
                .Where(method => method.Name != nameof(Messages.Of)),
            method =>
            {
                var cause = (Message)method.Invoke(null, [.. method.GetParameters().Select(GetArgument)])!;
                var title = $"{Titles.Create(Messages.SomeClientsCannotWriteOrRead, cause)}";

                var words = Regex.Split(cause.English, @"\{\d\}").Select(Regex.Escape);
                Assert.Matches($"^Some clients cannot write or read: {string.Join(".+", words)}$", title);
                Assert.True(title.Length <= Incident.MaxTitle || !Regex.IsMatch(title, @"[\w.:-]{26}"), title);

                object GetArgument(ParameterInfo parameter) =>
                    parameter.ParameterType == typeof(string) ? names
                    : parameter.ParameterType == typeof(Message) ? Message.Verbatim(names)
                    : Convert.ChangeType(
                        3,
                        Nullable.GetUnderlyingType(parameter.ParameterType) ?? parameter.ParameterType,
                        null
                    );
            }
        );

    [Theory]
    [InlineData("10.0.0.1:9998, 10.0.0.2:9998", "10.0.0.1:9998, 10.0.0.2:9998")]
    [InlineData("10.100.0.1:9998, 10.100.0.2:9998, 10.100.0.3:9998", "10.100.0.1:9998 and 2 more")]
    [InlineData($"{Host}, cm-1.example.com:9998", "clustermgr-0…:9998, cm-1…:9998")]
    public void NamesAndListsAreShortenedOnlyAsFarAsNeeded(string members, string shown) =>
        Assert.Equal(
            $"No client can write: {shown} are read-only",
            $"{Titles.Create(Messages.NoClientCanWrite, Messages.AreReadOnly(members))}"
        );
}
