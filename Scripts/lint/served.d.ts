// The modules that the server makes for the page; see PageFiles.swift. No file in page/ has them.

declare module "*/settings.js" {
  export const needsCode: boolean;
}

declare module "*/xterm-modules.js" {
  /** The CommonJS modules of xterm.js, by their paths without the ending. */
  const modules: Record<
    string,
    (require: (name: string) => unknown, module: { exports: unknown }, exports: unknown) => void
  >;
  export default modules;
}
