using Clustermgr.Client;
using Clustermgr.Sources.Switches;

namespace Clustermgr.Sources.Scheduler;

public static class SchedulerUpdates
{
    extension(ClusterSnapshot before)
    {
        /// <param name="host">The URL of the leading scheduler, or of the follower that forwarded the request.</param>
        public ClusterSnapshot Apply(SchedulerReading reading, string host, bool isForwarded, DateTimeOffset at) => (
                before with
                {
                    At = at,
                    Scheduler = new()
                    {
                        Outcome = Outcome.Ok,
                        Host = host,
                        IsForwarded = isForwarded,
                        LeaderAnswers = true,
                        Reading = reading,
                        ReadAt = at,
                        Errors = before.Scheduler.Errors,
                        Work = before.Scheduler.Work,
                    },
                }
            ).RefreshConfirmedSwitches().DropStale();

        /// <summary>Records a failed round. Earlier values are kept until they are stale.</summary>
        /// <param name="outcome">Null if no scheduler is known.</param>
        /// <param name="leaderAnswers">False if only followers respond; null if no scheduler does.</param>
        public ClusterSnapshot ApplySchedulerFailure(
            Outcome? outcome,
            string detail,
            DateTimeOffset at,
            bool? leaderAnswers = null
        )
        {
            var scheduler = before.Scheduler with
            {
                Outcome = outcome,
                Detail = detail,
                LeaderAnswers = leaderAnswers,
                SilentSince = leaderAnswers is null ? before.Scheduler.SilentSince ?? at : null,
                WasLeaderDown = leaderAnswers is false || (leaderAnswers is null && before.Scheduler.WasLeaderDown),
            };
            return (before with { At = at, Scheduler = scheduler }).DropStale();
        }
    }
}
