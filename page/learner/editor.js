// The editor for the files of the master's home. Its check is the API server's own, as a dry run.
// For a program, it is the lab's `check`.

import { fileBytes } from "../settings.js";
import { $, el, notice, update } from "../shared/dom.js";
import { say } from "../shared/translations.js";

/** @param {string} word */
const quoted = (word) => (/^\w[\w./-]*$/.test(word) ? word : `'./${word.replaceAll("'", "'\\''")}'`);

/**
 * Returns what to call whenever the editor comes into view.
 * @param {import("../messages.js").Link} link
 * @param {import("../messages.js").Run} run
 */
export function openEditor(link, run) {
  const editor = CodeMirror($("#source"), {
    mode: "yaml",
    lineNumbers: true,
    lineWrapping: true,
    screenReaderLabel: say("Editor"),
    extraKeys: {
      Tab: () => editor.replaceSelection("  "),
      "Shift-Tab": false,
      "Ctrl-S": () => save(),
      "Cmd-S": () => save(),
    },
  });
  /** The file in the editor, and its text as the master had it last. */
  let open = { name: "", text: "" };
  /**
   * Unsaved texts of other files, each with the text that it began from. A reload keeps them, and that of the open file.
   * @type {Map<string, { text: string, base: string }>}
   */
  const drafts = new Map(JSON.parse(sessionStorage.drafts ?? "[]"));
  /** @type {Set<string>} The files whose text the editor has shown. Only these may be replaced. */
  const known = new Set();
  /** @type {string[]} */
  let files = [];
  /** The folder whose files are offered: empty, or a path that ends with a slash. */
  let folder = "";
  /** Whether each shell on the master is in the home directory. */
  let isAtHome = true;
  /** @type {(() => void) | undefined} */
  let onSaved;
  /** @type {(() => void)[]} */
  let erasers = [];
  /**
   * The file from which the open text has come by a change of the name, until the text is saved.
   * @type {{ name: string, text: string, base: string } | undefined}
   */
  let original;
  /** The last notice about a text that is not saved. */
  let warning = "";
  const isChanged = () => editor.getValue() !== open.text;
  const isProgram = () => /\.(sh|py)$/.test(open.name);
  const draft = () => ({ text: editor.getValue(), base: open.text });

  function showState() {
    $("#file-state").textContent = isChanged()
      ? `● ${say("not saved")}`
      : files.includes(open.name) || known.has(open.name)
        ? say("saved")
        : "";
    $("#apply").hidden = isProgram();
    $("#file-state").classList.toggle("unsaved", isChanged());
    sessionStorage.drafts = JSON.stringify([...drafts, ...(isChanged() ? [[open.name, draft()]] : [])]);
    for (const erase of erasers) erase();
    erasers = [];
  }

  /** @type {(file: import("../messages.js").File, text?: string) => void} */
  function show(file, text = file.text) {
    const isOther = file.name !== open.name;
    open = file;
    if (text !== editor.getValue()) editor.setValue(text);
    if (isOther) editor.clearHistory();
    showState();
  }

  function close() {
    show({ name: "", text: "" });
    $("#file").value = "";
    $("#verdict").textContent = say("Choose a file, or type a new name.");
  }

  /** @param {string} name */
  function showDraft(name) {
    const { text, base } = drafts.get(name) ?? { text: "", base: "" };
    drafts.delete(name);
    show({ name, text: base }, text);
  }

  /** @param {string} name */
  function choose(name) {
    if (name === open.name) return;
    $("#verdict").textContent = "";
    original = undefined;
    if (files.includes(name) || known.has(name) || drafts.has(name)) {
      if (isChanged()) drafts.set(open.name, draft());
      showDraft(name);
    } else {
      // A new name keeps the text, as "Save as" does.
      const hasFile = known.has(open.name);
      if (hasFile) original = { name: open.name, ...draft() };
      const isOwnText = isChanged() && !hasFile;
      show({ name, text: "" }, editor.getValue());
      // Do not read the file: Save could then overwrite a file that the editor does not show.
      if (isOwnText) return;
    }
    link.send("read", name);
  }

  /** @param {() => void} [then] */
  function save(then) {
    const text = editor.getValue();
    if (!open.name) return notice(say("Give the file a name first."));
    if (new Blob([text]).size > fileBytes) {
      return notice(say("Not saved: a file may have {0} kB here. Use vi for a longer one.", fileBytes / 1000));
    }
    if (!isChanged() && files.includes(open.name)) return then?.();
    onSaved = then;
    link.send("write", { name: open.name, text, replaces: known.has(open.name) });
  }

  function offerFiles() {
    if (!files.some((name) => name.startsWith(folder))) folder = "";
    /** @param {string} path */
    const pick = (path) => () => {
      if (path === "" || path.endsWith("/")) {
        folder = path;
        offerFiles();
        return $("#files button").focus();
      }
      $("#file").value = path;
      choose(path);
    };
    const inside = files.filter((name) => name.startsWith(folder)).map((name) => name.slice(folder.length));
    const names = [...new Set(inside.map((name) => name.replace(/\/.*/s, "/")))];
    update($("#files"), [
      !!folder &&
        el(
          "button.folder",
          { title: say("Up one folder"), onclick: pick(folder.replace(/[^/]*\/$/, "")) },
          `↑ ${folder}`,
        ),
      ...names.map((name) =>
        el(
          `button.${name.endsWith("/") ? "folder" : ""}`,
          { value: folder + name, onclick: pick(folder + name) },
          name,
        ),
      ),
    ]);
  }

  const refresh = () => (files.includes(open.name) || known.has(open.name)) && link.send("read", open.name);
  editor.on("change", showState);
  $("#file").onchange = () => choose($("#file").value.trim());
  $("#save").onclick = () => save();
  $("#apply").onclick = () => save(() => run(`kubectl apply -f ${isAtHome ? "" : "~/"}${quoted(open.name)}`));
  $("#check").onclick = () =>
    save(() => {
      if (isProgram()) return run("check");
      $("#verdict").textContent = say("Checking…");
      link.send("check", open.name);
    });
  addEventListener("beforeunload", (event) => (isChanged() || drafts.size > 0) && event.preventDefault());
  link.on({
    files(names) {
      // A command has removed these, or another lab has opened.
      const gone = files.filter((name) => !names.includes(name));
      for (const name of gone) known.delete(name);
      files = names;
      if (gone.includes(open.name) && !isChanged()) close();
      offerFiles();
      showState();
    },
    printed({ text, isEcho }) {
      if (!isEcho) return;
      const words = text.split(/[\s;|&<>=,'"]+/);
      const name = [...drafts.keys(), isChanged() ? open.name : ""].find(
        (name) => name && words.some((word) => word === name || word.endsWith(`/${name}`)),
      );
      if (!name) return;
      warning = say("Your changes to {0} are not saved, so this command has not seen them.", name);
      notice(warning);
    },
    terminals(terminals) {
      isAtHome = terminals.every(({ prompt, reader }) => reader !== "shellOnMaster" || !!prompt?.endsWith(" ~]$ "));
      // A command may have changed the file.
      if ($("#source").offsetWidth) refresh();
    },
    file({ name, text }) {
      // The editor has one kind of line end.
      const file = { name, text: text.replace(/\r\n?/g, "\n") };
      if (name !== open.name) return;
      known.add(name);
      if (original?.text === editor.getValue()) {
        // The name was not new, but that of a file which the list lacks. So the learner wants to open that file.
        if (original.text !== original.base) drafts.set(original.name, original);
        original = undefined;
        return show(file);
      }
      if (file.text === open.text) return;
      if (isChanged()) notice(say("A command has changed {0}. Saving your text will replace that change.", name));
      show(file, isChanged() ? editor.getValue() : file.text);
    },
    saved(file) {
      known.add(file.name);
      if ($("#notice").firstChild?.textContent === warning) notice("");
      if (file.name !== open.name) return;
      original = undefined;
      show(file, editor.getValue());
      $("#verdict").textContent = "";
      onSaved?.();
      onSaved = undefined;
    },
    result({ tool, output, isGood, problems }) {
      if (tool !== "editor") return;
      showState();
      $("#verdict").textContent = `${isGood ? "✓" : "✕"} ${output}`;
      $("#verdict").scrollTop = $("#verdict").scrollHeight;
      for (const { line, text } of problems) {
        const handle = editor.addLineClass(line - 1, "background", "faulty");
        const widget = editor.addLineWidget(line - 1, el("p.problem", `✕ ${text}`));
        erasers.push(
          () => widget.clear(),
          () => editor.removeLineClass(handle, "background", "faulty"),
        );
      }
      if (problems.length) editor.scrollIntoView({ line: problems[0].line - 1, ch: 0 }, 80);
    },
  });
  /** @type {string | undefined} The file that was being edited before a reload. */
  let unsaved = [...drafts.keys()].at(-1);
  close();
  return () => {
    if (unsaved !== undefined) $("#file").value = unsaved;
    if (unsaved) choose(unsaved);
    else if (unsaved === "") showDraft("");
    unsaved = undefined;
    editor.refresh();
    refresh();
  };
}
