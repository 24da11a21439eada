// Saves the proofs that the session sends, and asks for the name that goes into them.

import { $, el } from "../shared/dom.js";

/** @param {import("../messages.js").Link} link */
export function offerDownloads(link) {
  const dialog = $("#proof-name");
  link.on({
    download({ name, text }) {
      el("a", { href: URL.createObjectURL(new Blob([text])), download: name }).click();
    },
    "ask-name"({ of, learner }) {
      $("#proof-learner").value = learner;
      dialog.returnValue = "";
      dialog.onclose = () => {
        if (dialog.returnValue) link.send("download", { of, learner: $("#proof-learner").value });
      };
      dialog.showModal();
      $("#proof-learner").select();
    },
  });
}
