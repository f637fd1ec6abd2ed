// The extension for VS Code: starts `selvedge lsp` for `.life` files. Rust files are left to rust-analyzer, which shows the
// errors of `lifecycle!`; a second server would compete with it as the formatter.

const { workspace } = require("vscode");
const { LanguageClient } = require("vscode-languageclient/node");

let client;

exports.activate = function () {
  const server = { command: workspace.getConfiguration("selvedge").get("path"), args: ["lsp"] };
  const documentSelector = [{ language: "life" }];
  client = new LanguageClient("selvedge", "Selvedge", server, { documentSelector });
  return client.start();
};

exports.deactivate = function () {
  return client?.stop();
};
