// The modules that the server makes for the page; see PageFiles.swift. No file in page/ has them.

declare module "*/settings.js" {
  export const language: string;
  export const needsCode: boolean;
  export const isAlone: boolean;
  /** The largest file of the editor. */
  export const fileBytes: number;
  export const deck: import("../../page/messages.js").Deck | null;
}

// What the page uses of the libraries that it loads as plain scripts; see PageLibraries.swift.

type MarkdownToken = {
  type: string;
  raw: string;
  text: string;
  tokens?: MarkdownToken[];
  href?: string;
  lang?: string;
  ordered?: boolean;
  items?: MarkdownToken[];
  header?: MarkdownToken[];
  rows?: MarkdownToken[][];
};
declare const marked: { lexer(text: string, options: object): MarkdownToken[] };

declare function CodeMirror(
  parent: HTMLElement,
  options: object,
): {
  getValue(): string;
  setValue(text: string): void;
  replaceSelection(text: string): void;
  clearHistory(): void;
  refresh(): void;
  on(event: string, listener: () => void): void;
  addLineClass(line: number, where: string, name: string): object;
  removeLineClass(line: object, where: string, name: string): void;
  addLineWidget(line: number, node: HTMLElement): { clear(): void };
  scrollIntoView(position: { line: number; ch: number }, margin: number): void;
};

declare module "*/xterm-modules.js" {
  /** The CommonJS modules of xterm.js, by their paths without the ending. */
  const modules: Record<
    string,
    (require: (name: string) => unknown, module: { exports: unknown }, exports: unknown) => void
  >;
  export default modules;
}
