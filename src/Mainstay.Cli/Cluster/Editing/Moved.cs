// The edits are in Mainstay.Configuration.Edits. This file goes with the last using directive for the old namespace.
namespace Mainstay.Cli.Cluster.Editing;
