// The page of `--page`: the picture of a session that runs in an ordinary terminal.
import { Connection, keyFromAddress } from "./connection.js";
import { $, showTask } from "./dom.js";
import { showPicture } from "./picture.js";

const connection = new Connection();
connection.on({
  task(task) {
    $("#task").hidden = !task;
    showTask(task);
  },
});
showPicture(connection, true);
connection.open(keyFromAddress);
