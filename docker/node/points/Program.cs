// Adds points to the reference node's assembly, in place. usage: ASSEMBLY CHECKOUT
Elastickv.Node.Rewriter.AssemblyRewriter.Rewrite(args[0], args[1]);
