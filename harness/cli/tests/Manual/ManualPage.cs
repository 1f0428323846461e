using Elastickv.Jepsen.Cli.Tests.Repository;
using Markdig;
using Markdig.Extensions.AutoIdentifiers;
using Markdig.Renderers.Html;
using Markdig.Syntax;
using Markdig.Syntax.Inlines;

namespace Elastickv.Jepsen.Cli.Tests.Manual;

/// <summary>A Markdown page of the manual.</summary>
/// <param name="name">Its path in the checkout.</param>
/// <param name="text">Its source.</param>
internal sealed class ManualPage(string name, string text)
{
    private static readonly MarkdownPipeline Pipeline =
        new MarkdownPipelineBuilder().UsePipeTables().UseAutoIdentifiers(AutoIdentifierOptions.GitHub).Build();

    private readonly MarkdownDocument _document = Markdown.Parse(text, Pipeline);

    public static IEnumerable<string> Names =>
    [
        "README.md",
        "docker/node/README.md",
        "checker/mutants/README.md",
        "checker/README.md",
        "checker/template/README.md",
        ".github/CONTRIBUTING.md",
        "harness/src/Clusters/Points/README.md",
        "harness/README.md",
        "workloads/src/Requests/README.md",
        "harness/packaging/README.md",
        .. Directory.GetFiles(Path.Combine(Checkout.Root, "docs"), "*.md", SearchOption.AllDirectories)
            .Select(file => Path.GetRelativePath(Checkout.Root, file)).Order(StringComparer.Ordinal),
    ];

    /// <summary>Code blocks in the shell's language or in none.</summary>
    public IEnumerable<string> Scripts => _document.Descendants<CodeBlock>()
        .Where(block => block is not FencedCodeBlock { Info: not (null or "" or "sh" or "bash" or "shell") })
        .Select(block => block.Lines.ToString());

    /// <summary>Each command block that is directly followed by a block with its output.</summary>
    public IEnumerable<(string Script, string Output)> Examples => _document.Zip(_document.Skip(1))
        .Where(pair => pair is (CodeBlock, FencedCodeBlock { Info: "text" }))
        .Select(pair => (((CodeBlock)pair.First).Lines.ToString(), ((CodeBlock)pair.Second).Lines.ToString()));

    public IEnumerable<string> InlineCode => _document.Descendants<CodeInline>().Select(code => code.Content);

    public IEnumerable<string> Anchors =>
        _document.Descendants<HeadingBlock>().Select(heading => heading.GetAttributes().Id!)
            .Concat(_document.Descendants<HtmlInline>().Select(html => html.Tag.Split('"'))
                .Where(parts => parts is ["<a id=", _, ">"]).Select(parts => parts[1]));

    /// <summary>Links and images within the checkout. The anchor is empty if there is none.</summary>
    public IEnumerable<(string File, string Anchor)> Links => _document.Descendants<LinkInline>()
        .Select(link => link.Url ?? "")
        .Where(url => !url.Contains("://", StringComparison.Ordinal))
        .Select(url => url.Split('#'))
        .Select(parts => (Resolve(parts[0]), parts.ElementAtOrDefault(1) ?? ""));

    public static ManualPage Read(string name) => new(name, File.ReadAllText(Path.Combine(Checkout.Root, name)));

    private string Resolve(string target) => target.Length == 0
        ? name
        : Path.GetRelativePath(Checkout.Root, Path.Combine(Checkout.Root, Path.GetDirectoryName(name)!, target));
}
