using Mono.Cecil;

namespace Clustermgr.Tests.Analysis;

/// <summary>Data flows one way through the stages of docs/architecture.md.</summary>
public sealed class LayeringTests
{
    private static readonly string[] Stages =
    [
        "Clustermgr.Timing",
        "Clustermgr.Formatting",
        "Clustermgr.Parsing",
        "Clustermgr.Configuration",
        "Clustermgr.Client",
        "Clustermgr.Sources",
        "Clustermgr.Analysis.Members",
        "Clustermgr.Analysis.Hosts",
        "Clustermgr.Analysis.Disks",
        "Clustermgr.Analysis.Volumes",
        "Clustermgr.Analysis.Clients",
        "Clustermgr.Analysis.Conditions",
        "Clustermgr.Analysis.Incidents",
        "Clustermgr.Analysis.Paging",
        "Clustermgr.Collection",
    ];

    [Fact]
    public void NoDirectoryDependsOnALaterOne()
    {
        using var module = ModuleDefinition.ReadModule(typeof(ClusterAnalysis).Assembly.Location);
        var uses = (
            from type in module.GetTypes()
            where GetStage(type) is not null && type.Name != nameof(ClusterMemory)
            from used in FindUsedTypes(type).SelectMany(Expand)
            where GetStage(used) is not null
            select (User: type, Used: used)
        ).ToList();

        Assert.Equal(
            Enumerable.Range(0, Stages.Length),
            uses.Select(use => GetStage(use.User)!.Value).Distinct().Order()
        );
        Assert.Empty(
            uses.Where(use => GetStage(use.Used) > GetStage(use.User))
                .Select(use => $"{use.User.FullName} uses {use.Used.FullName}")
                .Distinct()
        );
    }

    /// <summary><see cref="ClusterAnalysis"/> counts as the last stage, and <see cref="ClusterMemory"/> as the first
    /// stage after the sources.</summary>
    private static int? GetStage(TypeReference type) =>
        type switch
        {
            { DeclaringType: { } outer } => GetStage(outer),
            { Name: nameof(ClusterMemory) } => Stages.IndexOf("Clustermgr.Analysis.Members"),
            { Name: nameof(ClusterAnalysis) } => Stages.IndexOf("Clustermgr.Analysis.Paging"),
            _ when Array.FindIndex(Stages, type.Namespace.StartsWith) is >= 0 and var stage => stage,
            _ => null,
        };

    private static IEnumerable<TypeReference?> FindUsedTypes(TypeDefinition type) =>
        [
            type.BaseType,
            .. type.Fields.Select(field => field.FieldType),
            .. type.Methods.SelectMany(FindSignatureTypes),
            .. type
                .Methods.Where(method => method.HasBody)
                .SelectMany(method => method.Body.Instructions)
                .SelectMany(instruction =>
                    instruction.Operand switch
                    {
                        MethodReference method => FindSignatureTypes(method),
                        FieldReference field => [field.DeclaringType, field.FieldType],
                        var operand => [operand as TypeReference],
                    }
                ),
        ];

    private static IEnumerable<TypeReference?> FindSignatureTypes(MethodReference method) =>
        [method.DeclaringType, method.ReturnType, .. method.Parameters.Select(parameter => parameter.ParameterType)];

    private static IEnumerable<TypeReference> Expand(TypeReference? type) =>
        type switch
        {
            null or GenericParameter => [],
            GenericInstanceType generic => [generic.ElementType, .. generic.GenericArguments.SelectMany(Expand)],
            TypeSpecification wrapper => Expand(wrapper.ElementType),
            _ => [type],
        };
}
