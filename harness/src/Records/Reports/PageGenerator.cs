using System.Reflection;

namespace Elastickv.Jepsen.Harness.Records.Reports;

/// <summary>The tag with which an HTML report names the commit of the suite that wrote it.</summary>
internal static class PageGenerator
{
    /// <summary>The tag without the commit. Reports of commit a74187f1 and before have no such tag.</summary>
    public const string Start = "<meta name=\"generator\" content=\"elastickv-jepsen ";

    public static string Tag { get; } = Start
        + typeof(PageGenerator).Assembly.GetCustomAttribute<AssemblyInformationalVersionAttribute>()
            ?.InformationalVersion.Split('+')[^1]
        + "\">";
}
