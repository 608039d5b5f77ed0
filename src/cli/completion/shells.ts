// Completion scripts. They pass the words to `succession complete`, and offer the lines that it prints.

const bash = String.raw`_succession() {
  local cur=${'$'}{COMP_WORDS[COMP_CWORD]} offers offer
  offers=$(succession complete -- "${'$'}{COMP_WORDS[@]:1:COMP_CWORD}" 2> /dev/null)
  # bash breaks words at = and : as well.
  [[ $cur == [=:] ]] && cur=
  case $offers in
    :file) compopt -o filenames 2> /dev/null; offers=$(compgen -f -- "$cur") ;;
    :folder) compopt -o filenames 2> /dev/null; offers=$(compgen -d -- "$cur") ;;
    *) offers=$(compgen -W "$(cut -f 1 <<< "$offers")" -- "$cur") ;;
  esac
  # The bash 3.2 of macOS has no mapfile.
  COMPREPLY=()
  while IFS= read -r offer; do [[ -z $offer ]] || COMPREPLY+=("$offer"); done <<< "$offers"
}
complete -F _succession succession
`;

const zsh = String.raw`#compdef succession
_succession() {
  local -a offers=(${'$'}{(f)"$(succession complete -- "${'$'}{(@)words[2,CURRENT]}" 2> /dev/null)"})
  case $offers[1] in
    :file) _files ;;
    :folder) _files -/ ;;
    *) offers=("${'$'}{(@)offers/$'\t'/:}"); _describe succession offers ;;
  esac
}
if [[ $funcstack[1] == _succession ]]; then _succession "$@"; else compdef _succession succession; fi
`;

const fish = String.raw`function __succession_offers
    set -l offers (succession complete -- (commandline -opc)[2..-1] "$(commandline -ct)" 2> /dev/null)
    switch "$offers[1]"
        case :file
            __fish_complete_path "$(commandline -ct)"
        case :folder
            __fish_complete_directories "$(commandline -ct)"
        case '*'
            string join \n -- $offers
    end
end
complete -c succession -f -a '(__succession_offers)'
`;

/** The script of each shell, as `succession completion` prints it. */
export const shells = { bash, zsh, fish } as const;
