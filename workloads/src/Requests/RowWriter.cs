namespace Elastickv.Jepsen.Workloads.Requests;

/// <summary>Writes requests as <see cref="RowReader"/> reads them.</summary>
internal static class RowWriter
{
    public static readonly string[] Separators = [";", "||", "=>", " #"];

    /// <param name="sides">What each connection sends at the same moment.</param>
    public static string Format(string protocol, IEnumerable<List<Request>> sides) =>
        string.Join(" || ", sides.Select((side, at) =>
            (side[0].Connection > 0 && side[0].Connection != at ? $"on {side[0].Connection + 1} " : "")
            + side[0] switch
            {
                { HalfCloses: true } => $"{RowReader.HalfClose} ",
                { Inside: Request.Multi } => $"{RowReader.InMulti} ",
                { Inside: Request.Script } => $"{RowReader.InScript} ",
                _ => "",
            }
            + string.Join(" ; ", side.Select(request => FormatRequest(protocol, request)))));

    private static string FormatRequest(string protocol, Request request)
    {
        var port = request.Port switch
        {
            (1, 1) => "",
            (var node, 1) => $":n{node}",
            var (node, group) => $":n{node}:{group}",
        };
        var text = $"{request.Operation}{port} {request.Arguments}".TrimEnd();
        if (protocol != RequestTable.Redis)
            return text;
        var ends = Separators.Append("'")
            .SelectMany(sign => TableLines.Find(text, sign), (sign, at) => at + sign.Length - 1).ToHashSet();
        return string.Concat(text.Select((letter, at) => ends.Contains(at) ? $"\\x{(int)letter:x2}" : $"{letter}"));
    }
}
