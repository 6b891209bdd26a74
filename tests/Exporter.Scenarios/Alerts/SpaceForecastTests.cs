namespace ClustermgrExporter.Scenarios.Alerts;

/// <summary>Plays days and weeks of writes through the rules about space. Amounts are percent of the cluster, and times
/// are hours since midnight of a Monday.</summary>
public sealed class SpaceForecastTests
{
    private const string Page = "WritableSpaceCritical",
        Ticket = "WritableSpaceRunway";

    /// <summary>As often as clustermgr counts the space.</summary>
    private const int StepsPerHour = 12;

    private static readonly AlertRules Rules = SelectRules(BuiltInRules.LoadShipped());

    public static TheoryData<string, int> Weeks =>
        [
            .. from shape in (string[])["even", "nightly", "office hours", "weekends off", "expiring"]
            from seed in Enumerable.Range(1, 3)
            select (shape, seed),
        ];

    [Theory]
    [InlineData(25, 0.5, 6, 0)]
    [InlineData(25, 0.5, 6, 4)]
    [InlineData(19, 2, 2, 0)]
    [InlineData(19, 2, 2, 0.7)]
    public void BackupsThatExpireByDayRaiseNothing(double writable, double rate, double hours, double start) =>
        Assert.Empty(Play(7 * 24, Fill(writable, at => Backup(at + 24 - start, rate, hours))));

    [Fact]
    public void ANightlyJobOpensTheTicketOnTheSecondDayAndKeepsItOpen()
    {
        var ticket = Assert.Single(Play(6 * 24, Fill(20, at => at % 24 < 4 ? 0.5 : 0)));

        Assert.Equal((Ticket, 6 * 24), (ticket.Alert, ticket.To));
        Assert.InRange(ticket.From, 24, 26);
    }

    [Fact]
    public void WritesAroundTheClockPageWithinTheirFirstDay() =>
        Assert.InRange(
            Play(96, Fill(25, at => at < 48 ? 0 : 0.5)).Single(alert => alert.Alert == Page).From - 48,
            12,
            20
        );

    [Theory]
    [InlineData(70, false)]
    [InlineData(50, true)]
    public void OneLargeImportPagesOnlyIfLittleSpaceIsLeft(double writable, bool pages) =>
        Assert.Equal(
            pages,
            Play(96, Fill(writable, at => at is >= 50 and < 52 ? 12.5 : 0)).Any(alert => alert.Alert == Page)
        );

    [Fact]
    public void ALongerThresholdInDaysPagesThatEarly()
    {
        var text = BuiltInRules
            .Read()
            .Replace("< 2 # threshold: days", "< 7 # threshold: days", StringComparison.Ordinal);

        var page = Scrape(144, Fill(90, _ => 8.0 / 24))
            .EvaluateApart(SelectRules(AlertRules.Parse(text, "rules.yaml")))
            .Firings.Single(alert => alert.Alert == Page);

        Assert.InRange((90.0 / 8) - page.From.TotalDays, 6.8, 7.1);
    }

    [Theory]
    [InlineData(7, 80, 6, 50, 2, false)] // one import
    [InlineData(7, 80, 6, 3, 2, false)] // on the first day of the samples
    [InlineData(7, 80, 2.5, 50, 12, false)]
    [InlineData(4, 65, 7.5, 50, 2, false)]
    [InlineData(1, 45, 25.0 / 24, 50, 24, true)] // a day's growth of 25%, with 20% left
    public void AnOwnThresholdInDaysIgnoresOneImportAndKeepsFastGrowth(
        int days,
        double writable,
        double perHour,
        int from,
        int hours,
        bool pages
    )
    {
        var text = BuiltInRules
            .Read()
            .Replace("< 2 # threshold: days", $"< {days} # threshold: days", StringComparison.Ordinal);

        var alerts = Scrape(96, Fill(writable, at => at >= from && at < from + hours ? perHour : 0))
            .EvaluateApart(SelectRules(AlertRules.Parse(text, "rules.yaml")));

        Assert.Equal(pages, alerts.Firings.Any(alert => alert.Alert == Page));
    }

    [Theory]
    [InlineData(0, 4.25)]
    [InlineData(10, 3.4)]
    [InlineData(48.5, 3.4)]
    public void ARunawayClientPagesWithinHours(double start, double within) =>
        Assert.InRange(
            Play(start + 8, Fill(30, at => at < start ? 0 : 3)).Single(alert => alert.Alert == Page).From - start,
            2,
            within
        );

    [Theory]
    [InlineData(3, true, 9)]
    [InlineData(0, false, 36 * 24 / 12)]
    public void TheStatusPageGetsTheShorterForecast(double lastRate, bool isByLastHour, double hoursLeft)
    {
        var forecast = Forecast(51, Fill(60, at => at < 48 ? 0.5 : lastRate))!;

        Assert.Equal((isByLastHour, hoursLeft), (forecast.IsByLastHour, Math.Round(forecast.Seconds / 3600)));
    }

    [Fact]
    public void WhatGrowsBackDuringARepairIsNoForecastUnlessThePageCountsIt()
    {
        Assert.Null(Forecast(14, at => at < 10 ? new(50, 100) : new(35 + at, 95)));
        Assert.True(Forecast(14, at => at < 10 ? new(90, 100) : new(60 + (2 * at), 92))?.IsByLastHour);
    }

    [Fact]
    public void GrowthAfterARepairIsAForecastAgain() =>
        Assert.Equal(25, Forecast(20, at => at < 10 ? new(50, 100) : new(35 + at, 80))!.Seconds / 3600, tolerance: 0.1);

    [Theory]
    [InlineData("hosts", 25, false)]
    [InlineData("space", 25, true)]
    [InlineData("hosts", 85, true)] // the ticket was open before
    public void TooFewHostsOpenNoTicketAndCloseNone(string obstacle, double used, bool isOpen)
    {
        var input = new InputSeries(TimeSpan.FromMinutes(1));
        for (var minute = 0; minute < 30 * 60; minute++)
        {
            var (space, isBlocked) = (new Space(used + (minute / 600.0), 100), minute >= 27 * 60);
            input.Add([
                .. space.Series.Select(series =>
                    Line(series.Kind, isBlocked && series.Kind == "writable" ? 0 : series.Percent)
                ),
                .. isBlocked
                    ? [new($"clustermgr_client_write_obstacle_info{{cluster=\"a\",kind=\"{obstacle}\"}}", "1")]
                    : (KeyValuePair<string, string>[])[],
            ]);
        }

        Assert.Equal(
            isOpen,
            input.EvaluateApart(Rules).Firings.Any(alert => alert.Alert == Ticket && alert.To.TotalHours > 29.5)
        );
    }

    /// <summary>The host has a fifteenth of the space, and of the data.</summary>
    [Theory]
    [InlineData(8)]
    [InlineData(40)]
    public void TheRepairOfAHostIsNoGrowth(double hours) =>
        Assert.Empty(
            Play(72 + hours + 72, at => at < 72 ? new(75, 100) : new(70 + (5 * Math.Min(1, (at - 72) / hours)), 93.3))
        );

    [Fact]
    public void GrowthDuringARepairKeepsItsTicket()
    {
        var alerts = Play(7 * 24, at => new(72 + (at / 11) - (at is >= 72 and < 80 ? 80 - at : 0), at < 72 ? 100 : 99));

        Assert.Equal((Ticket, 7 * 24), (Assert.Single(alerts).Alert, alerts[0].To));
    }

    /// <summary>A file system uses part of a new disk.</summary>
    [Fact]
    public void NewDisksAreNoGrowth() => Assert.Empty(Play(6 * 24, at => at < 48 ? new(88, 100) : new(90, 110)));

    [Fact]
    public void NewDisksCloseTheTicketAtOnce() =>
        Assert.InRange(Assert.Single(Play(72, at => new(78 + (at / 12), at < 48 ? 100 : 160))).To, 47.5, 48.5);

    [Fact]
    public void SpaceThatWasFreedAndFillsAgainPagesInTime()
    {
        var alerts = Play(48 + 120, at => new(at < 48 ? 94 : 74 + ((at - 48) / 4.8), 100));

        Assert.InRange(48 + (26 * 4.8) - alerts.Single(alert => alert.Alert == Page).From, 12, 72);
    }

    [Fact]
    public void AGapADayAgoResolvesNothing()
    {
        var filling = Fill(29, _ => 0.35);

        var alerts = Play(66, at => at is > 36 and < 40 ? null : filling(at)).Where(alert => alert.To > 41).ToList();

        Assert.Equal([(Page, 66.0), (Ticket, 66.0)], alerts.Select(alert => (alert.Alert, alert.To)).Order());
        Assert.All(alerts, alert => Assert.InRange(alert.From, 24, 42));
    }

    [Fact]
    public void RestartsWithStorageLoseNoForecast()
    {
        using var folder = new TempFolder();
        var input = Scrape(96, Fill(20, at => at % 24 < 4 ? 0.5 : 0));
        HashSet<TimeSpan> restarts = [.. Enumerable.Range(1, 13).Select(i => TimeSpan.FromHours(i * 7.1))];

        var restarted = input.EvaluateApart(Rules, (restarts, folder.Path));

        Assert.Equal(Ticket, Assert.Single(restarted.Firings).Alert);
        Assert.Equal($"{input.EvaluateApart(Rules)}", $"{restarted}");
    }

    [Theory]
    [MemberData(nameof(Weeks))]
    public void AGrowingClusterGetsOneTicketAWeekAheadAndAPageTwelveHoursAhead(string shape, int seed)
    {
        var random = new Random(seed + shape.Length * 10);
        var perDay = seed == 1 ? 4 : 1 + (3 * random.NextDouble());
        var space = Fill(40 + (10 * random.NextDouble()), GetRate(shape, perDay, random));
        var full = Enumerable.Range(0, 80 * 24).First(hour => space(hour)!.Used >= 100) - 1;

        var alerts = Play(full, space);

        var ticket = Assert.Single(alerts, alert => alert.Alert == Ticket);
        Assert.InRange(full - ticket.From, 7 * 24, 22 * 24);
        Assert.Equal(full, ticket.To);
        Assert.InRange(full - alerts.Last(alert => alert.Alert == Page).From, 12, 8 * 24);
    }

    [Theory]
    [MemberData(nameof(Weeks))]
    public void AClusterThatDoesNotGrowRaisesNothing(string shape, int seed)
    {
        var random = new Random(seed + shape.Length * 10);
        var writes = GetRate(shape, 1 + (2 * random.NextDouble()), random);

        // What a day has written expires evenly during that day.
        var perHour = Enumerable
            .Range(0, 22)
            .Select(day => Enumerable.Range(day * 24, 24).Average(hour => writes(hour)))
            .ToList();
        Assert.Empty(Play(21 * 24, Fill(22 + (6 * random.NextDouble()), at => writes(at) - perHour[(int)(at / 24)])));
    }

    /// <summary>Returns the growth per hour. Each hour is up to a tenth slower than planned.</summary>
    private static Func<double, double> GetRate(string shape, double perDay, Random random)
    {
        var noise = Enumerable.Range(0, 81 * 24).Select(_ => 1 - (random.NextDouble() / 10)).ToList();
        return at =>
            noise[(int)at]
            * shape switch
            {
                "even" => perDay / 24,
                "nightly" => at % 24 is >= 1 and < 5 ? perDay / 4 : 0,
                "weekends off" when at % (7 * 24) >= 5 * 24 => 0,
                "office hours" or "weekends off" => at % 24 is >= 9 and < 17 ? perDay / 8 : 0,
                _ => (perDay / 24) + (Backup(at, 0.5, 6) / noise[(int)at]),
            };
    }

    private static double Backup(double at, double rate, double hours) =>
        at % 24 < hours ? rate : -rate * hours / (24 - hours);

    private static Func<double, Space?> Fill(double writable, Func<double, double> rate)
    {
        List<double> used = [100 - writable];
        return at =>
        {
            var step = (int)Math.Round(at * StepsPerHour);
            while (used.Count <= step)
            {
                used.Add(used[^1] + (rate((used.Count - 0.5) / StepsPerHour) / StepsPerHour));
            }
            return new(Math.Min(used[step], 100), 100);
        };
    }

    private static List<(string Alert, double From, double To)> Play(double hours, Func<double, Space?> space) =>
        [
            .. Scrape(hours, space)
                .EvaluateApart(Rules)
                .Firings.Select(alert => (alert.Alert, alert.From.TotalHours, alert.To.TotalHours)),
        ];

    private static InputSeries Scrape(double hours, Func<double, Space?> space)
    {
        var input = new InputSeries(TimeSpan.FromHours(1.0 / StepsPerHour));
        for (var step = 0; step <= hours * StepsPerHour; step++)
        {
            input.Add(
                space((double)step / StepsPerHour)?.Series.Select(series => Line(series.Kind, series.Percent)) ?? []
            );
        }
        return input;
    }

    private static KeyValuePair<string, string> Line(string kind, double percent) =>
        new(
            $"clustermgr_space_{kind}_bytes{{cluster=\"a\",node_type=\"blobnode\"}}",
            Math.Round(percent * 1e12).ToString(CultureInfo.InvariantCulture)
        );

    private static SpaceForecast? Forecast(int until, Func<double, Space?> space)
    {
        var evaluator = new ClusterRuleEvaluator(Rules, new(), null);
        var at = evaluator.CreateInstant(0, IncidentRun.StartTime);
        for (var step = 0; step <= until * StepsPerHour; step++)
        {
            var hours = (double)step / StepsPerHour;
            var sample = evaluator.Store.Times.Add(hours * 3600, Rules.MaxLookbackSeconds);
            foreach (var (kind, percent) in space(hours)!.Series)
            {
                var labels = evaluator.InternLabels([new("cluster", "a"), new("node_type", "blobnode")]);
                evaluator.Store.Add($"clustermgr_space_{kind}_bytes", labels, sample, percent);
            }
            evaluator.Evaluate(at = evaluator.CreateInstant(sample, IncidentRun.StartTime.AddHours(hours)));
        }

        return evaluator.Listing.GetResult(evaluator.Active, at, IncidentRun.StartTime).SpaceLasts;
    }

    private static AlertRules SelectRules(AlertRules all) =>
        all.Where(
            all.All.Where(rule => rule.ShortName is Page or Ticket).SelectMany(all.GetChain).ToHashSet().Contains
        );

    private sealed record Space(double Used, double Total)
    {
        public (string Kind, double Percent)[] Series =>
            [("total", Total), ("used", Used), ("free", Total - Used), ("writable", Total - Used)];
    }
}
