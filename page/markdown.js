// A lab's Markdown as elements. marked only reads it: no HTML is made or parsed, so a lab's HTML stays text.
import { $, el } from "./dom.js";
import { say } from "./words.js";

/** @type {Record<string, string>} */
const ENTITIES = { amp: "&", lt: "<", gt: ">", quot: '"', "#39": "'" };

/** @param {string} text As marked has escaped it. */
const plain = (text) => text.replace(/&(amp|lt|gt|quot|#39);/g, (_, name) => ENTITIES[name]);

/**
 * Code, which a click puts at the prompt if the page has one. Only whole commands are stops for the Tab key.
 * @type {(kind: string, text: string) => HTMLElement}
 */
const code = (kind, text) =>
  el(
    `code.${kind}`,
    $("#terminal") && { role: "button", title: say("Put it at the prompt"), tabIndex: / /.test(text) ? 0 : -1 },
    text,
  );

/** @type {(tokens?: MarkdownToken[]) => (Node | string)[]} */
const nodes = (tokens = []) => tokens.flatMap(node);

/** @type {(token: MarkdownToken) => (Node | string)[] | Node | string} */
function node(token) {
  switch (token.type) {
    case "space":
      return [];
    case "paragraph":
      return el("p", nodes(token.tokens));
    case "heading":
      return el("h3", nodes(token.tokens));
    case "strong":
    case "em":
    case "del":
    case "blockquote":
      return el(token.type, nodes(token.tokens));
    case "br":
      return el("br");
    case "code":
      return code("block", token.text);
    case "codespan":
      return code("span", plain(token.text));
    case "list":
      return el(
        token.ordered ? "ol" : "ul",
        token.items?.map((item) => el("li", nodes(item.tokens))),
      );
    case "table":
      return el(
        "table",
        el(
          "tr",
          token.header?.map((cell) => el("th", nodes(cell.tokens))),
        ),
        token.rows?.map((row) =>
          el(
            "tr",
            row.map((cell) => el("td", nodes(cell.tokens))),
          ),
        ),
      );
    case "link":
      // A bare address in a lab is one of the simulated cluster, which the browser must not visit.
      return token.raw.startsWith("[") && /^https?:\/\//.test(token.href ?? "")
        ? el("a", { href: token.href, target: "_blank", rel: "noreferrer" }, nodes(token.tokens))
        : nodes(token.tokens);
    case "text":
    case "escape":
      // A line break between two Chinese characters is no blank.
      return token.tokens ? nodes(token.tokens) : plain(token.text).replace(/(?<=[\u3000-\uffef])\n/g, "");
    default:
      return token.raw;
  }
}

/** @param {string} text */
export const blocks = (text) => nodes(marked.lexer(text, { mangle: false }));

/**
 * One line, in which only `backticks` mean something: a hint may be a command full of stars.
 * @param {string} text
 */
export const line = (text) => text.split("`").map((part, index) => (index % 2 ? code("span", part) : part));
