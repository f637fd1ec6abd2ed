# Translates the grammar for editors to a language of highlight.js, so that the book needs no list of keywords.

def class:
    if startswith("constant.numeric") then "number"
    elif startswith("constant") or startswith("variable") then "literal"
    elif startswith("storage") then "keyword"
    elif startswith("support") then "type"
    elif startswith("entity") then "title"
    elif startswith("keyword.operator") then "operator"
    else split(".")[0]
    end;

def mode: {className: (.name | class), begin: (.match // .begin), "end": .["end"], contains: [.patterns[]? | mode]};

"\n;hljs.registerLanguage('selvedge', () => (\({contains: [.patterns[] | mode]})));"
