namespace ClustermgrSimulator.Faults;

internal static class BodyFaults
{
    private const int HugeBytes = 16 << 20;

    public static SimulatedAnswer Apply(BodyFault fault, SimulatedAnswer answer) =>
        answer.Status != 200 || answer.Body.IsEmpty
            ? answer
            : fault switch
            {
                BodyFault.Half => answer with { Delivery = Delivery.Half },
                BodyFault.Trickle => answer with { Delivery = Delivery.Trickle },
                BodyFault.Garbage => answer with { Body = Encoding.UTF8.GetBytes("<html>\0\u00ff{\"leader_host\":}<") },
                BodyFault.Huge => SimulatedAnswer.Json(
                    200,
                    $$"""{"leader_host":"{{new string('x', HugeBytes - 18)}}"}"""
                ),
                BodyFault.WrongTypes => Rewrite(answer, SpoilTypes),
                BodyFault.MissingFields => Rewrite(answer, Drop),
                BodyFault.UnknownFields => Rewrite(answer, Add),
                _ => answer,
            };

    private static SimulatedAnswer Rewrite(SimulatedAnswer answer, Action<JsonObject> spoil)
    {
        if (JsonNode.Parse(answer.Body.Span) is not JsonObject root)
        {
            return answer;
        }
        spoil(root);
        return SimulatedAnswer.Json(root);
    }

    private static void SpoilTypes(JsonObject node)
    {
        foreach (var (name, value) in node.ToList())
        {
            switch (value?.GetValueKind())
            {
                case JsonValueKind.Object:
                    SpoilTypes(value.AsObject());
                    break;
                case JsonValueKind.Array:
                    node[name] = new JsonObject();
                    break;
                case JsonValueKind.Number:
                    node[name] = value.ToJsonString();
                    break;
                case JsonValueKind.String:
                    node[name] = 1;
                    break;
            }
        }
    }

    /// <summary>Removes every second scalar or array field, recursing into nested objects.</summary>
    private static void Drop(JsonObject node)
    {
        foreach (var (i, (name, value)) in node.ToList().Index())
        {
            if (value is JsonObject child)
            {
                Drop(child);
            }
            else if (i % 2 == 1)
            {
                node.Remove(name);
            }
        }
    }

    private static void Add(JsonObject node)
    {
        foreach (var (_, value) in node)
        {
            var children = value as IEnumerable<JsonNode?> ?? [value];
            foreach (var child in children.OfType<JsonObject>())
            {
                Add(child);
            }
        }
        node["field_of_tomorrow"] = 42;
    }
}
