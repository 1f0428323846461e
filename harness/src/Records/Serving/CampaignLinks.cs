using System.Net;
using System.Text.RegularExpressions;

namespace Elastickv.Jepsen.Harness.Records.Serving;

/// <summary>
/// Removes the links of a campaign's pages that lead to no file of the store. The pages were written beside their runs,
/// which may since have been pruned, or left out of a CI artifact.
/// </summary>
internal static partial class CampaignLinks
{
    private static readonly Uri Root = new("http://store/");

    /// <param name="path">Relative to the store, with slashes.</param>
    public static bool IsPage(string path) => path.Split('/') is ["campaigns", _, "report.html" or "promises.html"];

    /// <summary>Returns the page with only the text of each such link.</summary>
    public static string RemoveDead(string page, string path, StoredFiles files)
    {
        var address = new Uri(Root, string.Join('/', path.Split('/').Select(Uri.EscapeDataString)));
        return Link().Replace(page, link =>
            Uri.TryCreate(address, WebUtility.HtmlDecode(link.Groups["target"].Value), out var target)
            && Root.IsBaseOf(target) && files.Find(Uri.UnescapeDataString(target.AbsolutePath)) is null
                ? link.Groups["text"].Value
                : link.Value);
    }

    [GeneratedRegex(
        """<a href="(?<target>[^"]*)"[^>]*>(?<text>.*?)</a>""",
        RegexOptions.ExplicitCapture | RegexOptions.Singleline,
        matchTimeoutMilliseconds: 60_000)]
    private static partial Regex Link();
}
