using System.Runtime.CompilerServices;
using Role = Clustermgr.Analysis.Conditions.ConditionRole;
using Scope = Clustermgr.Analysis.Conditions.ConditionScope;

namespace Clustermgr.Analysis.Conditions;

internal sealed record Finding(Subject Subject, params IEnumerable<string> Sentences)
{
    public const int MaxNames = 5;
}
