using System.Text.Json.Serialization;

namespace Clustermgr.Formatting;

/// <summary>Marks a type that JSON documents only take in their constructor. The source generator follows constructor
/// parameters up to a type that has a converter. Without this one, it would add megabytes of unused serializers for the
/// whole analysis to the native program.</summary>
public sealed class NeverSerialized : JsonConverterFactory
{
    public override bool CanConvert(Type typeToConvert) => true;

    public override JsonConverter CreateConverter(Type typeToConvert, JsonSerializerOptions options) =>
        throw new NotSupportedException($"{typeToConvert.Name} has no JSON form");
}
