#include <stdio.h>
#include <readline/readline.h>
#include <readline/history.h>

/* Readline's settings are C globals, which Swift 6 cannot touch; these few lines can. */

/* Calls `hook` some ten times a second while a line is typed, and leaves signals to us. */
static inline void creadline_prepare(int (*hook)(void)) {
    rl_event_hook = hook;
    rl_catch_signals = 0;
    rl_readline_name = "kubarium";
}

/* Gives up the line that is being typed. Readline takes one more key before it returns, which must not be the user's next. */
static inline void creadline_abandon_line(void) {
    rl_replace_line("", 0);
    rl_stuff_char('\n');
    rl_done = 1;
}

/* Takes each key from `function`. */
static inline void creadline_read_with(int (*function)(FILE *)) { rl_getc_function = function; }

/* Whether the next key belongs to the one before it, as in a search or a paste. */
static inline int creadline_is_within_command(void) { return RL_ISSTATE(RL_STATE_DISPATCHING) != 0; }

/* Whether an empty line that ends leaves neither its prompt nor a new line on the screen. */
static inline void creadline_erase_empty_line(int erases) { rl_erase_empty_line = erases; }

/* Calls `hook` before each line is read; it may insert text. */
static inline void creadline_begin_with(int (*hook)(void)) { rl_startup_hook = hook; }

static inline void creadline_prepare_terminal_with_echo(int meta) {
    rl_prep_terminal(meta);
    rl_tty_set_echoing(1);
}

/* Shows the line that is typed even if the terminal's own echo is off. */
static inline void creadline_always_echo(void) { rl_prep_term_function = creadline_prepare_terminal_with_echo; }

static inline void creadline_prepare_terminal_without_echo(int meta) {
    rl_prep_terminal(meta);
    rl_tty_set_echoing(0);
}

/* Like `readline`, but shows neither the keys nor the end of the line. */
static inline char *creadline_read_without_echo(const char *prompt) {
    rl_vintfunc_t *usual = rl_prep_term_function;
    rl_prep_term_function = creadline_prepare_terminal_without_echo;
    char *line = readline(prompt);
    rl_prep_term_function = usual;
    return line;
}

/* Takes the keyboard again after another program had it: a stopped process loses its settings. */
static inline void creadline_resume(void) {
    rl_deprep_terminal();
    rl_prep_term_function(1);
    rl_forced_update_display();
}

/* Asks `function` for what can go on from a word; its order is kept. */
static inline void creadline_complete_with(char **(*function)(const char *, int, int)) {
    rl_attempted_completion_function = function;
    rl_completer_word_break_characters = " \t\n;|&()<>`";
    rl_sort_completion_matches = 0;
}

/* Says, from inside such a function, that nothing else is to be tried. */
static inline void creadline_finish_completion(int appends_blank) {
    rl_attempted_completion_over = 1;
    rl_completion_append_character = appends_blank ? ' ' : 0;
}

/* The line as it is typed so far. */
static inline const char *creadline_line(void) { return rl_line_buffer; }

/* Where the cursor is in that line, in bytes. */
static inline int creadline_point(void) { return rl_point; }

/* For a screen reader: what is typed is only ever added to, and `show` lists the candidates. */
static inline void creadline_be_plain(void (*show)(char **, int, int)) {
    rl_terminal_name = "dumb";
    rl_catch_sigwinch = 0;
    rl_change_environment = 0;
    rl_initialize();
    rl_variable_bind("bell-style", "none");
    rl_variable_bind("enable-bracketed-paste", "off");
    rl_variable_bind("completion-query-items", "-1");
    /* A line is never wrapped or scrolled, both of which would draw it anew. */
    rl_set_screen_size(1000, 10000);
    rl_completion_display_matches_hook = show;
}

/* Takes the line that is being typed off the screen; it stays in the editor. */
static inline void creadline_clear_line(void) {
    rl_clear_visible_line();
    fflush(rl_outstream);
}

/* Draws the prompt and the line again, on a line of their own. */
static inline void creadline_show_line_again(void) {
    rl_on_new_line();
    rl_redisplay();
}

/* Calls the hook of `creadline_prepare` more often. */
static inline void creadline_call_hook_every(int microseconds) { rl_set_keyboard_input_timeout(microseconds); }
