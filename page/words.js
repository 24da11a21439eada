// The page's own words in the language of the labs. The English text is the key.
import { language } from "./settings.js";

/** @type {Record<string, string>} */
const CHINESE = {
  "Another drill": "再来一个",
  "Begin an exam of 8 tasks in 60 minutes, or go on with yours?": "开始一场 8 题、60 分钟的考试，或继续你的考试？",
  "Check the step": "检查这一步",
  "Go on": "继续",
  Solution: "参考解答",
  "With the solution, this step brings no points. Show it?": "看了参考解答，这一步就不再计分。要显示吗？",
  "Run it": "运行",
  "Check the repair": "检查修复结果",
  Exam: "考试",
  "from the labs that I have done": "从我完成的实验中选",
  Level: "级别",
  "Level 1: one fault": "第 1 级：一个故障",
  "Level 2: with harmless oddities": "第 2 级：夹杂无害的异常",
  "Level 3: one fault hides another": "第 3 级：一个故障掩盖另一个",
  "Next task": "下一题",
  "Repair a broken cluster": "修复出故障的集群",
  "Start a drill": "开始排障练习",
  "The shop works again.": "网店恢复正常了。",
  "Time left": "剩余时间",
  Topic: "主题",
  "Add a terminal": "添加终端",
  Answer: "回答",
  Apply: "应用",
  "Back to now": "回到现在",
  Back: "上一步",
  "Change learner": "更换学员",
  Check: "校验",
  "Checking…": "正在校验…",
  "Choose a file, or type a new name.": "请选择文件，或输入新的文件名。",
  Close: "关闭",
  Course: "课程",
  "Create a Service or an Ingress. Its answer then appears here.":
    "创建 Service 或 Ingress 后，可以在这里查看它的响应。",
  done: "已完成",
  Editor: "编辑器",
  "File name": "文件名",
  "first terminal": "第一个终端",
  "Give the file a name first.": "请先给文件起个名字。",
  "Go on from here": "从这里继续",
  Go: "访问",
  "goals: {0} of {1}": "目标：{0}/{1}",
  good: "正常",
  bad: "异常",
  "Hand in": "提交",
  "Handed in: {0}": "已提交：{0}",
  "Hide lesson": "隐藏课文",
  Hint: "提示",
  "Join code": "加入码",
  "Leave your seat now?": "现在离开座位吗？",
  "My code": "我的个人码",
  "Personal code, if you had a seat before": "个人码（如果你之前已有座位）",
  "Your personal code is {0}. Write it down: with your name, it opens your seat on any computer.":
    "你的个人码是 {0}。请记下来：凭它和你的名字，可以在任何电脑上回到你的座位。",
  "Join the class": "加入课堂",
  Join: "加入",
  Keys: "按键",
  "Lab {0}": "实验 {0}",
  Lesson: "课文",
  "Light / dark": "浅色 / 深色",
  Logs: "日志",
  "Moment of the session": "会话中的时刻",
  "Next lab": "下一个实验",
  Next: "继续",
  No: "否",
  "No connection to Kubarium. Trying again… If it is running, reload this page.":
    "与 Kubarium 的连接已断开，正在重试…如果它在运行，请刷新本页。",
  "No lab is open. This cluster is yours to try things in.": "没有打开实验。你可以在这个集群里随意尝试。",
  "not judged yet": "尚未评分",
  "Not saved: a file may have {0} kB here. Use vi for a longer one.":
    "未保存：这里的文件最大 {0} kB。更大的文件请用 vi。",
  "not saved": "未保存",
  "nothing passes": "互不相通",
  "Optional steps": "选做步骤",
  Panes: "窗格",
  Path: "路径",
  Pause: "暂停",
  Predict: "预测",
  "Put it at the prompt": "放到提示符处",
  Question: "问题",
  "Raise hand": "举手",
  Run: "运行",
  Save: "保存",
  saved: "已保存",
  Scene: "场景",
  "Screen reader mode": "读屏模式",
  "Service or Ingress": "Service 或 Ingress",
  "Shift+Tab leaves the terminal.": "Shift+Tab 可离开终端。",
  Slower: "慢速",
  "step {0} of {1}": "第 {0}/{1} 步",
  Step: "单步",
  "terminal {0}": "终端 {0}",
  Terminal: "终端",
  "The first terminal waits for you. Answer its question, or close its editor.":
    "第一个终端在等你操作。请先回答它的问题，或关闭其中的编辑器。",
  "A command has changed {0}. Saving your text will replace that change.":
    "{0} 已被某条命令修改。保存你的文本会覆盖那次修改。",
  "The step began before a prediction was given.": "还没有给出预测，这一步就已经开始了。",
  "The lab is done.": "实验已完成。",
  "The teacher says: {0}": "老师：{0}",
  "This page only shows. Type at your prompt: {0}": "本页只用于显示。请在你的提示符处输入：{0}",
  "This is the past.": "这是过去的时刻。",
  "Time line": "时间线",
  "To the cluster": "进入集群",
  "understood {0} of {1}": "理解 {0}/{1}",
  Undo: "撤销",
  Web: "网页",
  "What is missing?": "还差什么？",
  "What the Service answers": "Service 的响应",
  "A whole Kubernetes cluster under glass. Choose a lab, or just try things.":
    "玻璃罩里的完整 Kubernetes 集群。选一个实验，或者随便试试。",
  Why: "原因",
  Work: "操作",
  Yes: "是",
  "Your name": "你的名字",
  "Your own cluster": "你自己的集群",
  "{0} of {1} points": "{0}/{1} 分",
  automatic: "自动",
  nodes: "节点",
  owners: "从属关系",
  pod: "pod",
  request: "请求",
  packet: "数据包",
  versions: "版本",
  scheduler: "调度器",
  loop: "控制循环",
  raft: "Raft",
};

/**
 * @param {string} english
 * @param {(string | number)[]} values They take the places of {0} and {1}.
 */
export function say(english, ...values) {
  const text = (language === "zh" && CHINESE[english]) || english;
  return text.replace(/\{(\d)\}/g, (_, place) => String(values[place]));
}

/** Translates the labels of the HTML file, and the elements that it marks with `data-say`. */
export function translate() {
  document.documentElement.lang = language;
  for (const element of document.querySelectorAll("[data-say]")) element.textContent = say(element.textContent ?? "");
  for (const element of document.querySelectorAll("[aria-label]")) element.ariaLabel = say(element.ariaLabel ?? "");
}
