using System.Collections.Immutable;

namespace Elastickv.Jepsen.Harness.Records.Serving;

/// <summary>A finished campaign's verdict, headline and report files, for the web UI.</summary>
/// <param name="Advice">Empty in older campaigns.</param>
/// <param name="Files">The reports that its folder has.</param>
/// <param name="Notice">Null if this release has written them.</param>
internal sealed record CampaignCardResult(
    string Verdict, string Headline, string Advice, string Build, ImmutableArray<string> Files,
    ReportNotice? Notice);
