namespace Elastickv.Jepsen.Harness.Tests.Records.Serving;

/// <summary>Presses every control of the page of a store, one of each kind, from each of its views.</summary>
internal static class ControlPress
{
    /// <summary>
    /// Takes two runs, and returns the controls that were pressed and those that did nothing. Needs
    /// <see cref="PageRequests.Watch"/>.
    /// </summary>
    public const string Script =
        """
        async ([run, other]) => {
          const pressed = new Set(), dead = [];
          const visit = async address => {
            if (location.hash !== `#${address}`)
              await new Promise(done => {
                addEventListener("popstate", done, { once: true });
                location.hash = address;
              });
            await settled();
          };
          const seen = () => document.documentElement.outerHTML + document.querySelectorAll(":checked").length + location.hash;
          const nameOf = control => [control.closest("main, header")?.id, control.className, control.dataset.verdict, control.matches(".mark") ? "" : control.textContent].filter(Boolean).join(" ");
          const isNew = control => control.checkVisibility() && !pressed.has(nameOf(control));
          for (const address of [`run=${run}`, `run=${run}&with=${other}`, "view=campaigns", "view=trends"])
            for (;;) {
              await visit(address);
              const next = [...document.querySelectorAll("button:enabled, a[href]:not(.skip, [aria-current]), input[type=checkbox]")].find(isNew);
              if (!next)
                break;
              pressed.add(nameOf(next));
              const before = seen();
              const isDead = next.target === "_blank"
                ? !(await fetch(next.href)).ok
                : (next.click(), await settled(), seen() === before);
              if (isDead)
                dead.push(nameOf(next));
            }
          return [[...pressed], dead];
        }
        """;
}
