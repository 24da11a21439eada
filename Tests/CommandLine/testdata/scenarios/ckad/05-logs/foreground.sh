spinner() {
  local marks=('⠋' '⠙' '⠸' '⠴' '⠦' '⠇') n=0
  until grep -qs done /root/.background-done; do
    printf '\r%s opening the shop' "${marks[n++ % ${#marks[@]}]}"
    sleep .3
  done
  printf '\r\e[K'
}
clear; spinner; echo "The shop is open."
