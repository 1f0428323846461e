namespace Elastickv.Jepsen.Harness.Tests.Records.Serving;

/// <summary>Presses every control of the page of a store, one of each kind, from each of its views.</summary>
internal static class ControlPress
{
    /// <summary>Takes two runs; answers with the controls that were pressed, and with those at which nothing happened.</summary>
    public const string Script =
        """
        async ([run, other]) => {
          const pressed = new Set(), dead = [];
          const settled = async () => {
            for (let last = ""; last !== document.body.innerHTML; await new Promise(done => setTimeout(done, 150)))
              last = document.body.innerHTML;
          };
          const seen = () => document.documentElement.outerHTML + document.querySelectorAll(":checked").length + location.hash;
          const changes = async before => {
            for (let tries = 0; tries < 100 && seen() === before; tries++)
              await settled();
            return seen() !== before;
          };
          const nameOf = control => [control.closest("main, header")?.id, control.className, control.dataset.verdict, control.matches(".mark") ? "" : control.textContent].filter(Boolean).join(" ");
          const isNew = control => control.checkVisibility() && !pressed.has(nameOf(control));
          for (const address of [`run=${run}`, `run=${run}&with=${other}`, "view=campaigns", "view=trends"])
            for (;;) {
              location.hash = address;
              await settled();
              const next = [...document.querySelectorAll("button:enabled, a[href]:not(.skip, [aria-current]), input[type=checkbox]")].find(isNew);
              if (!next)
                break;
              pressed.add(nameOf(next));
              const before = seen();
              if (next.target === "_blank" ? !(await fetch(next.href)).ok : (next.click(), await settled(), !await changes(before)))
                dead.push(nameOf(next));
            }
          return [[...pressed], dead];
        }
        """;
}
